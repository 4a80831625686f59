; made from 57229dc9aef349bc2bc5876955455ca3351c3ecc2b9145088f54aca7cacf6737
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.11; python tests/generate_kernels.py writes it again
define i64 @explore_product(ptr readonly %0, i64 %1, ptr readonly %2, i64 %3, ptr readonly %4, i64 %5, ptr readonly %6, i64 %7, i64 %8, ptr readonly %9, i64 %10, i64 %11, ptr readonly %12, i64 %13, i64 %14, ptr readonly %15, i64 %16, ptr %17, i64 %18, ptr %19, i64 %20, i64 %21) nounwind {
  %23 = add nsw i64 %1, -1
  %24 = mul nsw i64 %8, %23
  %25 = icmp sgt i64 %21, 0
  br i1 %25, label %26, label %184
26:
  %27 = icmp eq i64 %24, 0
  %28 = icmp ne i64 %8, 0
  %29 = icmp ne i64 %8, -1
  %30 = icmp eq i64 %8, 1
  %31 = icmp eq i64 %11, 0
  br label %32
32:
  %33 = phi i64 [ %82, %81 ], [ %21, %26 ]
  %34 = phi i64 [ %38, %81 ], [ 0, %26 ]
  %35 = getelementptr i32, ptr %19, i64 %34
  %36 = load i32, ptr %35, align 4
  %37 = sext i32 %36 to i64
  %38 = add nuw nsw i64 %34, 1
  br i1 %27, label %87, label %94
39:
  %40 = mul nsw i64 %8, %158
  %41 = select i1 %153, i64 %5, i64 0
  %42 = getelementptr i32, ptr %4, i64 %150
  %43 = getelementptr i32, ptr %42, i64 %41
  %44 = load i32, ptr %43, align 4
  %45 = sext i32 %44 to i64
  %46 = icmp slt i32 %44, 0
  %47 = select i1 %46, i64 %7, i64 0
  %48 = add i64 %47, %45
  %49 = mul i64 %48, %8
  %50 = getelementptr i32, ptr %136, i64 %49
  %51 = load i32, ptr %50, align 4
  %52 = sext i32 %51 to i64
  %53 = add nsw i64 %40, %52
  br label %161
54:
  %55 = select i1 %153, i64 %10, i64 0
  %56 = getelementptr i32, ptr %9, i64 %150
  %57 = getelementptr i32, ptr %56, i64 %55
  %58 = select i1 %31, ptr %140, ptr %57
  %59 = load i32, ptr %58, align 4
  %60 = sext i32 %59 to i64
  %61 = icmp slt i32 %59, 0
  %62 = select i1 %61, i64 %14, i64 0
  %63 = getelementptr i64, ptr %145, i64 %62
  %64 = getelementptr i64, ptr %63, i64 %60
  %65 = load i64, ptr %64, align 8
  %66 = icmp slt i32 %59, -1
  %67 = select i1 %66, i64 %14, i64 0
  %68 = getelementptr i64, ptr %145, i64 %60
  %69 = getelementptr i8, ptr %68, i64 8
  %70 = getelementptr i64, ptr %69, i64 %67
  %71 = load i64, ptr %70, align 8
  %72 = sub i64 %71, %65
  %73 = icmp slt i64 %72, 1
  br i1 %73, label %84, label %164
74:
  store i32 %146, ptr %181, align 4
  %75 = getelementptr i32, ptr %19, i64 %165
  %76 = trunc i64 %177 to i32
  store i32 %76, ptr %75, align 4
  %77 = add nuw nsw i64 %165, 1
  br label %78
78:
  %79 = phi i64 [ %165, %164 ], [ %77, %74 ]
  %80 = icmp samesign ugt i64 %166, 1
  br i1 %80, label %164, label %84
81:
  %82 = phi i64 [ %33, %121 ], [ %85, %84 ]
  %83 = icmp slt i64 %38, %82
  br i1 %83, label %32, label %184
84:
  %85 = phi i64 [ %148, %161 ], [ %148, %54 ], [ %79, %78 ]
  %86 = icmp sgt i64 %149, 1
  br i1 %86, label %147, label %81
87:
  %88 = phi i64 [ %102, %94 ], [ 0, %32 ]
  %89 = mul nsw i64 %88, %24
  %90 = sub nsw i64 %37, %89
  %91 = icmp ne i64 %90, -9223372036854775808
  %92 = or i1 %29, %91
  %93 = select i1 %28, i1 %92, i1 false
  br i1 %93, label %103, label %121
94:
  %95 = sdiv i64 %37, %24
  %96 = srem i64 %37, %24
  %97 = xor i64 %96, %24
  %98 = icmp slt i64 %97, 0
  %99 = icmp ne i64 %96, 0
  %100 = and i1 %99, %98
  %101 = sext i1 %100 to i64
  %102 = add nsw i64 %95, %101
  br label %87
103:
  %104 = sdiv i64 %90, %8
  %105 = srem i64 %90, %8
  %106 = xor i64 %105, %8
  %107 = icmp slt i64 %106, 0
  %108 = icmp ne i64 %105, 0
  %109 = and i1 %108, %107
  %110 = sext i1 %109 to i64
  %111 = add i64 %104, %110
  %112 = freeze i64 %111
  %113 = mul nsw i64 %112, %8
  %114 = sub nsw i64 %90, %113
  %115 = icmp slt i64 %112, 0
  %116 = select i1 %115, i64 %1, i64 0
  %117 = getelementptr i64, ptr %0, i64 %112
  %118 = getelementptr i64, ptr %117, i64 %116
  %119 = icmp slt i64 %112, -1
  %120 = select i1 %119, i64 %1, i64 0
  br label %121
121:
  %122 = phi ptr [ %118, %103 ], [ %0, %87 ]
  %123 = phi ptr [ %117, %103 ], [ %0, %87 ]
  %124 = phi i64 [ %114, %103 ], [ %90, %87 ]
  %125 = phi i64 [ %120, %103 ], [ 0, %87 ]
  %126 = load i64, ptr %122, align 8
  %127 = getelementptr i8, ptr %123, i64 8
  %128 = getelementptr i64, ptr %127, i64 %125
  %129 = load i64, ptr %128, align 8
  %130 = sub i64 %129, %126
  %131 = icmp slt i64 %130, 1
  br i1 %131, label %81, label %132
132:
  %133 = getelementptr i32, ptr %6, i64 %124
  %134 = icmp slt i64 %124, 0
  %135 = select i1 %134, i64 %8, i64 0
  %136 = getelementptr i32, ptr %133, i64 %135
  %137 = icmp slt i64 %90, 0
  %138 = select i1 %137, i64 %10, i64 0
  %139 = getelementptr i32, ptr %9, i64 %90
  %140 = getelementptr i32, ptr %139, i64 %138
  %141 = icmp slt i64 %88, 0
  %142 = select i1 %141, i64 %13, i64 0
  %143 = add i64 %142, %88
  %144 = mul i64 %143, %14
  %145 = getelementptr i64, ptr %12, i64 %144
  %146 = add i32 %36, 1
  br label %147
147:
  %148 = phi i64 [ %33, %132 ], [ %85, %84 ]
  %149 = phi i64 [ %130, %132 ], [ %151, %84 ]
  %150 = phi i64 [ %126, %132 ], [ %152, %84 ]
  %151 = add nsw i64 %149, -1
  %152 = add i64 %150, 1
  %153 = icmp slt i64 %150, 0
  %154 = select i1 %153, i64 %3, i64 0
  %155 = getelementptr i32, ptr %2, i64 %150
  %156 = getelementptr i32, ptr %155, i64 %154
  %157 = load i32, ptr %156, align 4
  %158 = sext i32 %157 to i64
  %159 = icmp slt i32 %157, 0
  %160 = select i1 %30, i1 true, i1 %159
  br i1 %160, label %161, label %39
161:
  %162 = phi i64 [ %53, %39 ], [ %158, %147 ]
  %163 = icmp slt i64 %162, 0
  br i1 %163, label %84, label %54
164:
  %165 = phi i64 [ %79, %78 ], [ %148, %54 ]
  %166 = phi i64 [ %168, %78 ], [ %72, %54 ]
  %167 = phi i64 [ %169, %78 ], [ %65, %54 ]
  %168 = add nsw i64 %166, -1
  %169 = add i64 %167, 1
  %170 = icmp slt i64 %167, 0
  %171 = select i1 %170, i64 %16, i64 0
  %172 = getelementptr i32, ptr %15, i64 %167
  %173 = getelementptr i32, ptr %172, i64 %171
  %174 = load i32, ptr %173, align 4
  %175 = sext i32 %174 to i64
  %176 = mul nsw i64 %24, %175
  %177 = add nsw i64 %176, %162
  %178 = icmp slt i64 %177, 0
  %179 = select i1 %178, i64 %18, i64 0
  %180 = getelementptr i32, ptr %17, i64 %177
  %181 = getelementptr i32, ptr %180, i64 %179
  %182 = load i32, ptr %181, align 4
  %183 = icmp eq i32 %182, 0
  br i1 %183, label %74, label %78
184:
  %185 = phi i64 [ %21, %22 ], [ %82, %81 ]
  ret i64 %185
}
