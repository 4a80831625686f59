; made from 3eb44db02579cfd2e97a1aff8a6f31d417680b3b41d9d50288d39aa5c15b2b8d
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.11; python tests/generate_kernels.py writes it again
define internal fastcc void @0(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = add i64 %1, 8
  %6 = inttoptr i64 %5 to ptr
  %7 = load i64, ptr %6, align 8
  %8 = icmp slt i64 %7, 1
  br i1 %8, label %74, label %9
9:
  %10 = add i64 %1, 64
  %11 = inttoptr i64 %10 to ptr
  %12 = add i64 %3, -8
  %13 = add i64 %3, -16
  br label %76
14:
  %15 = phi i64 [ %77, %49 ], [ %72, %70 ]
  %16 = icmp eq i64 %79, %7
  br i1 %16, label %74, label %76
17:
  %18 = add i64 %12, %100
  %19 = inttoptr i64 %18 to ptr
  %20 = load i64, ptr %19, align 8
  %21 = shl i64 %20, 3
  %22 = add i64 %21, %2
  %23 = inttoptr i64 %22 to ptr
  %24 = load i64, ptr %23, align 8
  %25 = icmp ugt i64 %24, %107
  br i1 %25, label %26, label %46
26:
  %27 = phi i64 [ %28, %37 ], [ %97, %17 ]
  %28 = add nsw i64 %27, -1
  %29 = shl i64 %28, 3
  %30 = add i64 %29, %3
  %31 = inttoptr i64 %30 to ptr
  %32 = load i64, ptr %31, align 8
  %33 = shl i64 %27, 3
  %34 = add i64 %33, %3
  %35 = inttoptr i64 %34 to ptr
  store i64 %32, ptr %35, align 8
  %36 = icmp sgt i64 %28, %84
  br i1 %36, label %37, label %46
37:
  %38 = add i64 %13, %33
  %39 = inttoptr i64 %38 to ptr
  %40 = load i64, ptr %39, align 8
  %41 = shl i64 %40, 3
  %42 = add i64 %41, %2
  %43 = inttoptr i64 %42 to ptr
  %44 = load i64, ptr %43, align 8
  %45 = icmp ugt i64 %44, %107
  br i1 %45, label %26, label %46
46:
  %47 = phi ptr [ %102, %95 ], [ %102, %17 ], [ %94, %26 ], [ %31, %37 ]
  store i64 %103, ptr %47, align 8
  %48 = icmp sgt i64 %96, 1
  br i1 %48, label %95, label %49
49:
  %50 = sub i64 %87, %84
  %51 = icmp slt i64 %50, 1
  br i1 %51, label %14, label %109
52:
  %53 = shl i64 %112, 3
  %54 = add i64 %53, %3
  %55 = inttoptr i64 %54 to ptr
  %56 = load i64, ptr %55, align 8
  %57 = shl i64 %56, 3
  %58 = add i64 %57, %2
  %59 = inttoptr i64 %58 to ptr
  %60 = load i64, ptr %59, align 8
  %61 = add i64 %12, %53
  %62 = inttoptr i64 %61 to ptr
  %63 = load i64, ptr %62, align 8
  %64 = shl i64 %63, 3
  %65 = add i64 %64, %2
  %66 = inttoptr i64 %65 to ptr
  %67 = load i64, ptr %66, align 8
  %68 = icmp ne i64 %60, %67
  %69 = zext i1 %68 to i64
  br label %70
70:
  %71 = phi i64 [ 1, %109 ], [ %69, %52 ]
  %72 = add nsw i64 %71, %110
  %73 = icmp samesign ugt i64 %111, 1
  br i1 %73, label %109, label %14
74:
  %75 = phi i64 [ 0, %4 ], [ %15, %14 ]
  store i64 %75, ptr %0, align 8
  ret void
76:
  %77 = phi i64 [ 0, %9 ], [ %15, %14 ]
  %78 = phi i64 [ 0, %9 ], [ %79, %14 ]
  %79 = add nuw nsw i64 %78, 1
  %80 = shl i64 %78, 3
  %81 = load i64, ptr %11, align 8
  %82 = add i64 %81, %80
  %83 = inttoptr i64 %82 to ptr
  %84 = load i64, ptr %83, align 8
  %85 = add i64 %82, 8
  %86 = inttoptr i64 %85 to ptr
  %87 = load i64, ptr %86, align 8
  %88 = add nsw i64 %84, 1
  %89 = sub i64 %87, %88
  %90 = icmp slt i64 %89, 1
  br i1 %90, label %49, label %91
91:
  %92 = shl i64 %84, 3
  %93 = add i64 %92, %3
  %94 = inttoptr i64 %93 to ptr
  br label %95
95:
  %96 = phi i64 [ %98, %46 ], [ %89, %91 ]
  %97 = phi i64 [ %99, %46 ], [ %88, %91 ]
  %98 = add nsw i64 %96, -1
  %99 = add i64 %97, 1
  %100 = shl i64 %97, 3
  %101 = add i64 %100, %3
  %102 = inttoptr i64 %101 to ptr
  %103 = load i64, ptr %102, align 8
  %104 = shl i64 %103, 3
  %105 = add i64 %104, %2
  %106 = inttoptr i64 %105 to ptr
  %107 = load i64, ptr %106, align 8
  %108 = icmp sgt i64 %97, %84
  br i1 %108, label %17, label %46
109:
  %110 = phi i64 [ %72, %70 ], [ %77, %49 ]
  %111 = phi i64 [ %113, %70 ], [ %50, %49 ]
  %112 = phi i64 [ %114, %70 ], [ %84, %49 ]
  %113 = add nsw i64 %111, -1
  %114 = add i64 %112, 1
  %115 = icmp eq i64 %112, %84
  br i1 %115, label %70, label %52
}
define internal fastcc void @1(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4) nounwind {
  %6 = alloca i64, align 8
  %7 = alloca i64, align 8
  %8 = inttoptr i64 %1 to ptr
  %9 = load i64, ptr %8, align 8
  %10 = add i64 %1, 96
  %11 = inttoptr i64 %10 to ptr
  %12 = load i64, ptr %11, align 8
  %13 = add i64 %1, 112
  %14 = inttoptr i64 %13 to ptr
  %15 = load i64, ptr %14, align 8
  %16 = add i64 %1, 136
  %17 = inttoptr i64 %16 to ptr
  %18 = load i64, ptr %17, align 8
  %19 = add i64 %1, 16
  %20 = inttoptr i64 %19 to ptr
  %21 = load i64, ptr %20, align 8
  %22 = mul i64 %21, %3
  %23 = add i64 %1, 8
  %24 = inttoptr i64 %23 to ptr
  %25 = load i64, ptr %24, align 8
  %26 = icmp slt i64 %25, 1
  br i1 %26, label %27, label %30
27:
  %28 = add i64 %1, 80
  %29 = inttoptr i64 %28 to ptr
  br label %66
30:
  %31 = add i64 %1, 64
  %32 = inttoptr i64 %31 to ptr
  %33 = add i64 %1, 80
  %34 = inttoptr i64 %33 to ptr
  br label %37
35:
  %36 = icmp eq i64 %39, %25
  br i1 %36, label %66, label %37
37:
  %38 = phi i64 [ 0, %30 ], [ %39, %35 ]
  %39 = add nuw nsw i64 %38, 1
  %40 = shl i64 %38, 3
  %41 = load i64, ptr %32, align 8
  %42 = add i64 %41, %40
  %43 = inttoptr i64 %42 to ptr
  %44 = load i64, ptr %43, align 8
  %45 = add i64 %42, 8
  %46 = inttoptr i64 %45 to ptr
  %47 = load i64, ptr %46, align 8
  %48 = sub i64 %47, %44
  %49 = icmp slt i64 %48, 1
  br i1 %49, label %35, label %50
50:
  %51 = phi i64 [ %53, %50 ], [ %48, %37 ]
  %52 = phi i64 [ %54, %50 ], [ %44, %37 ]
  %53 = add nsw i64 %51, -1
  %54 = add i64 %52, 1
  %55 = load i64, ptr %34, align 8
  %56 = add i64 %52, %22
  %57 = shl i64 %56, 3
  %58 = add i64 %57, %18
  %59 = inttoptr i64 %58 to ptr
  %60 = load i64, ptr %59, align 8
  %61 = sub nsw i64 %52, %44
  %62 = shl i64 %60, 3
  %63 = add i64 %62, %55
  %64 = inttoptr i64 %63 to ptr
  store i64 %61, ptr %64, align 8
  %65 = icmp samesign ugt i64 %51, 1
  br i1 %65, label %50, label %35
66:
  %67 = phi ptr [ %29, %27 ], [ %34, %35 ]
  %68 = add i64 %1, 32
  %69 = inttoptr i64 %68 to ptr
  %70 = load i64, ptr %69, align 8
  %71 = load i64, ptr %67, align 8
  %72 = inttoptr i64 %70 to ptr
  %73 = tail call i64 %72(i64 %2, i64 %71, i64 %12)
  %74 = icmp eq i64 %4, 0
  br i1 %74, label %75, label %143
75:
  %76 = load i64, ptr %20, align 8
  %77 = load i64, ptr %8, align 8
  %78 = load i64, ptr %67, align 8
  %79 = add i64 %1, 120
  %80 = inttoptr i64 %79 to ptr
  %81 = load i64, ptr %80, align 8
  %82 = icmp slt i64 %76, 1
  br i1 %82, label %93, label %83
83:
  %84 = phi i64 [ %85, %83 ], [ 0, %75 ]
  %85 = add nuw nsw i64 %84, 1
  %86 = shl i64 %84, 3
  %87 = add i64 %86, %78
  %88 = inttoptr i64 %87 to ptr
  %89 = load i64, ptr %88, align 8
  %90 = add i64 %86, %81
  %91 = inttoptr i64 %90 to ptr
  store i64 %89, ptr %91, align 8
  %92 = icmp eq i64 %76, %85
  br i1 %92, label %93, label %83
93:
  %94 = load i64, ptr %11, align 8
  %95 = load i64, ptr %14, align 8
  %96 = icmp slt i64 %77, 1
  br i1 %96, label %107, label %97
97:
  %98 = phi i64 [ %99, %97 ], [ 0, %93 ]
  %99 = add nuw nsw i64 %98, 1
  %100 = shl i64 %98, 3
  %101 = add i64 %100, %94
  %102 = inttoptr i64 %101 to ptr
  %103 = load i64, ptr %102, align 8
  %104 = add i64 %100, %95
  %105 = inttoptr i64 %104 to ptr
  store i64 %103, ptr %105, align 8
  %106 = icmp eq i64 %77, %99
  br i1 %106, label %107, label %97
107:
  %108 = load i64, ptr %20, align 8
  %109 = load i64, ptr %8, align 8
  %110 = load i64, ptr %67, align 8
  %111 = load i64, ptr %80, align 8
  %112 = shl i64 %108, 3
  %113 = add nsw i64 %111, %112
  %114 = icmp slt i64 %108, 1
  br i1 %114, label %125, label %115
115:
  %116 = phi i64 [ %117, %115 ], [ 0, %107 ]
  %117 = add nuw nsw i64 %116, 1
  %118 = shl i64 %116, 3
  %119 = add i64 %118, %110
  %120 = inttoptr i64 %119 to ptr
  %121 = load i64, ptr %120, align 8
  %122 = add i64 %113, %118
  %123 = inttoptr i64 %122 to ptr
  store i64 %121, ptr %123, align 8
  %124 = icmp eq i64 %108, %117
  br i1 %124, label %125, label %115
125:
  %126 = load i64, ptr %11, align 8
  %127 = load i64, ptr %14, align 8
  %128 = shl i64 %109, 3
  %129 = add nsw i64 %127, %128
  %130 = icmp slt i64 %109, 1
  br i1 %130, label %141, label %131
131:
  %132 = phi i64 [ %133, %131 ], [ 0, %125 ]
  %133 = add nuw nsw i64 %132, 1
  %134 = shl i64 %132, 3
  %135 = add i64 %134, %126
  %136 = inttoptr i64 %135 to ptr
  %137 = load i64, ptr %136, align 8
  %138 = add i64 %129, %134
  %139 = inttoptr i64 %138 to ptr
  store i64 %137, ptr %139, align 8
  %140 = icmp eq i64 %109, %133
  br i1 %140, label %141, label %131
141:
  %142 = add nsw i64 %3, -1
  br label %216
143:
  %144 = tail call i64 @llvm.smax.i64(i64 %9, i64 0)
  br label %145
145:
  %146 = phi i64 [ 0, %143 ], [ %149, %148 ]
  %147 = icmp eq i64 %146, %144
  br i1 %147, label %158, label %148
148:
  %149 = add nuw i64 %146, 1
  %150 = shl i64 %146, 3
  %151 = add i64 %150, %12
  %152 = inttoptr i64 %151 to ptr
  %153 = load i64, ptr %152, align 8
  %154 = add i64 %150, %15
  %155 = inttoptr i64 %154 to ptr
  %156 = load i64, ptr %155, align 8
  %157 = icmp eq i64 %153, %156
  br i1 %157, label %145, label %160
158:
  store i64 0, ptr %6, align 8
  call fastcc void @4(ptr %6, i64 %1, i64 %3, i64 0)
  %159 = load i64, ptr %6, align 8
  br label %216
160:
  %161 = shl nsw i64 %9, 3
  %162 = add nsw i64 %15, %161
  br label %163
163:
  %164 = phi i64 [ 0, %160 ], [ %167, %166 ]
  %165 = icmp eq i64 %164, %144
  br i1 %165, label %176, label %166
166:
  %167 = add nuw i64 %164, 1
  %168 = shl i64 %164, 3
  %169 = add i64 %168, %12
  %170 = inttoptr i64 %169 to ptr
  %171 = load i64, ptr %170, align 8
  %172 = add i64 %162, %168
  %173 = inttoptr i64 %172 to ptr
  %174 = load i64, ptr %173, align 8
  %175 = icmp eq i64 %171, %174
  br i1 %175, label %163, label %178
176:
  store i64 0, ptr %7, align 8
  call fastcc void @4(ptr %7, i64 %1, i64 %3, i64 1)
  %177 = load i64, ptr %7, align 8
  br label %216
178:
  %179 = icmp ult i64 %171, %174
  br i1 %179, label %180, label %218
180:
  %181 = load i64, ptr %20, align 8
  %182 = load i64, ptr %8, align 8
  %183 = load i64, ptr %67, align 8
  %184 = add i64 %1, 120
  %185 = inttoptr i64 %184 to ptr
  %186 = load i64, ptr %185, align 8
  %187 = shl nsw i64 %181, 3
  %188 = add nsw i64 %186, %187
  %189 = icmp slt i64 %181, 1
  br i1 %189, label %200, label %190
190:
  %191 = phi i64 [ %192, %190 ], [ 0, %180 ]
  %192 = add nuw nsw i64 %191, 1
  %193 = shl i64 %191, 3
  %194 = add i64 %193, %183
  %195 = inttoptr i64 %194 to ptr
  %196 = load i64, ptr %195, align 8
  %197 = add i64 %188, %193
  %198 = inttoptr i64 %197 to ptr
  store i64 %196, ptr %198, align 8
  %199 = icmp eq i64 %181, %192
  br i1 %199, label %200, label %190
200:
  %201 = load i64, ptr %11, align 8
  %202 = load i64, ptr %14, align 8
  %203 = shl nsw i64 %182, 3
  %204 = add nsw i64 %202, %203
  %205 = icmp slt i64 %182, 1
  br i1 %205, label %218, label %206
206:
  %207 = phi i64 [ %208, %206 ], [ 0, %200 ]
  %208 = add nuw nsw i64 %207, 1
  %209 = shl i64 %207, 3
  %210 = add i64 %209, %201
  %211 = inttoptr i64 %210 to ptr
  %212 = load i64, ptr %211, align 8
  %213 = add i64 %204, %209
  %214 = inttoptr i64 %213 to ptr
  store i64 %212, ptr %214, align 8
  %215 = icmp eq i64 %182, %208
  br i1 %215, label %218, label %206
216:
  %217 = phi i64 [ %177, %176 ], [ %159, %158 ], [ %142, %141 ], [ %219, %218 ]
  store i64 %217, ptr %0, align 8
  ret void
218:
  %219 = add nsw i64 %3, -1
  br label %216
}
define internal fastcc void @2(ptr noalias nonnull writeonly %0, i64 %1, i64 %2) nounwind {
  %4 = add i64 %1, 16
  %5 = inttoptr i64 %4 to ptr
  %6 = load i64, ptr %5, align 8
  %7 = add i64 %1, 136
  %8 = inttoptr i64 %7 to ptr
  %9 = load i64, ptr %8, align 8
  %10 = shl i64 %2, 3
  %11 = mul i64 %10, %6
  %12 = add nsw i64 %11, %9
  %13 = add i64 %1, 104
  %14 = inttoptr i64 %13 to ptr
  %15 = load i64, ptr %14, align 8
  %16 = add i64 %1, 8
  %17 = inttoptr i64 %16 to ptr
  %18 = load i64, ptr %17, align 8
  %19 = icmp slt i64 %18, 1
  br i1 %19, label %99, label %20
20:
  %21 = add nsw i64 %6, 1
  %22 = add i64 %1, 64
  %23 = inttoptr i64 %22 to ptr
  %24 = add i64 %1, 128
  %25 = inttoptr i64 %24 to ptr
  %26 = add i64 %1, 160
  %27 = inttoptr i64 %26 to ptr
  %28 = add i64 %1, 176
  %29 = inttoptr i64 %28 to ptr
  %30 = add i64 %1, 168
  %31 = inttoptr i64 %30 to ptr
  br label %101
32:
  %33 = phi i64 [ %91, %90 ], [ %102, %114 ]
  %34 = phi i64 [ %117, %90 ], [ %109, %114 ]
  %35 = load i64, ptr %5, align 8
  %36 = load i64, ptr %25, align 8
  %37 = shl nsw i64 %35, 3
  %38 = mul nsw i64 %37, %2
  %39 = add nsw i64 %38, %36
  %40 = load i64, ptr %8, align 8
  %41 = add nsw i64 %40, %38
  %42 = shl i64 %34, 3
  %43 = add i64 %41, %42
  %44 = inttoptr i64 %43 to ptr
  %45 = load i64, ptr %44, align 8
  %46 = shl i64 %45, 3
  %47 = add i64 %46, %39
  %48 = inttoptr i64 %47 to ptr
  %49 = load i64, ptr %48, align 8
  %50 = add nsw i64 %34, 1
  %51 = icmp slt i64 %50, %112
  br i1 %51, label %52, label %116
52:
  %53 = shl i64 %50, 3
  %54 = add i64 %41, %53
  %55 = inttoptr i64 %54 to ptr
  %56 = load i64, ptr %55, align 8
  %57 = shl i64 %56, 3
  %58 = add i64 %57, %39
  %59 = inttoptr i64 %58 to ptr
  %60 = load i64, ptr %59, align 8
  %61 = icmp eq i64 %60, %49
  br i1 %61, label %62, label %116
62:
  %63 = phi i64 [ %66, %65 ], [ %50, %52 ]
  %64 = icmp eq i64 %63, %115
  br i1 %64, label %116, label %65
65:
  %66 = add nsw i64 %63, 1
  %67 = shl i64 %66, 3
  %68 = add i64 %67, %41
  %69 = inttoptr i64 %68 to ptr
  %70 = load i64, ptr %69, align 8
  %71 = shl i64 %70, 3
  %72 = add i64 %71, %39
  %73 = inttoptr i64 %72 to ptr
  %74 = load i64, ptr %73, align 8
  %75 = icmp eq i64 %74, %49
  br i1 %75, label %62, label %116
76:
  br i1 %143, label %90, label %77
77:
  %78 = sub nsw i64 %117, %34
  %79 = icmp slt i64 %78, %33
  br i1 %79, label %80, label %90
80:
  %81 = load i64, ptr %27, align 8
  %82 = add i64 %81, %10
  %83 = inttoptr i64 %82 to ptr
  store i64 %34, ptr %83, align 8
  %84 = load i64, ptr %29, align 8
  %85 = add i64 %84, %10
  %86 = inttoptr i64 %85 to ptr
  store i64 %34, ptr %86, align 8
  %87 = load i64, ptr %31, align 8
  %88 = add i64 %87, %10
  %89 = inttoptr i64 %88 to ptr
  store i64 %117, ptr %89, align 8
  br label %90
90:
  %91 = phi i64 [ %33, %76 ], [ %78, %80 ], [ %33, %77 ], [ %33, %116 ]
  %92 = icmp slt i64 %117, %112
  br i1 %92, label %32, label %93
93:
  %94 = phi i64 [ %102, %101 ], [ %91, %90 ]
  %95 = icmp eq i64 %104, %18
  br i1 %95, label %96, label %101
96:
  %97 = icmp sle i64 %94, %6
  %98 = zext i1 %97 to i8
  br label %99
99:
  %100 = phi i8 [ 0, %3 ], [ %98, %96 ]
  store i8 %100, ptr %0, align 1
  ret void
101:
  %102 = phi i64 [ %21, %20 ], [ %94, %93 ]
  %103 = phi i64 [ 0, %20 ], [ %104, %93 ]
  %104 = add nuw nsw i64 %103, 1
  %105 = shl i64 %103, 3
  %106 = load i64, ptr %23, align 8
  %107 = add i64 %106, %105
  %108 = inttoptr i64 %107 to ptr
  %109 = load i64, ptr %108, align 8
  %110 = add i64 %107, 8
  %111 = inttoptr i64 %110 to ptr
  %112 = load i64, ptr %111, align 8
  %113 = icmp slt i64 %109, %112
  br i1 %113, label %114, label %93
114:
  %115 = add nsw i64 %112, -1
  br label %32
116:
  %117 = phi i64 [ %50, %52 ], [ %50, %32 ], [ %112, %62 ], [ %66, %65 ]
  %118 = sub i64 %117, %50
  %119 = icmp slt i64 %118, 1
  br i1 %119, label %90, label %120
120:
  %121 = add i64 %42, %12
  %122 = inttoptr i64 %121 to ptr
  %123 = load i64, ptr %122, align 8
  %124 = shl i64 %123, 3
  %125 = add i64 %124, %15
  %126 = inttoptr i64 %125 to ptr
  %127 = load i64, ptr %126, align 8
  br label %128
128:
  %129 = phi i1 [ true, %120 ], [ %143, %128 ]
  %130 = phi i64 [ %118, %120 ], [ %132, %128 ]
  %131 = phi i64 [ %50, %120 ], [ %133, %128 ]
  %132 = add nsw i64 %130, -1
  %133 = add i64 %131, 1
  %134 = shl i64 %131, 3
  %135 = add i64 %134, %12
  %136 = inttoptr i64 %135 to ptr
  %137 = load i64, ptr %136, align 8
  %138 = shl i64 %137, 3
  %139 = add i64 %138, %15
  %140 = inttoptr i64 %139 to ptr
  %141 = load i64, ptr %140, align 8
  %142 = icmp eq i64 %141, %127
  %143 = and i1 %129, %142
  %144 = icmp samesign ugt i64 %130, 1
  br i1 %144, label %128, label %76
}
define internal fastcc void @3(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = add i64 %1, 16
  %6 = inttoptr i64 %5 to ptr
  %7 = load i64, ptr %6, align 8
  %8 = add i64 %1, 136
  %9 = inttoptr i64 %8 to ptr
  %10 = load i64, ptr %9, align 8
  %11 = shl nsw i64 %7, 3
  %12 = mul nsw i64 %11, %2
  %13 = add nsw i64 %12, %10
  %14 = add i64 %1, 144
  %15 = inttoptr i64 %14 to ptr
  %16 = load i64, ptr %15, align 8
  %17 = add nsw i64 %16, %12
  %18 = shl i64 %3, 3
  %19 = add i64 %13, %18
  %20 = inttoptr i64 %19 to ptr
  %21 = load i64, ptr %20, align 8
  %22 = shl i64 %21, 3
  %23 = add i64 %22, %17
  %24 = inttoptr i64 %23 to ptr
  %25 = load i64, ptr %24, align 8
  %26 = icmp eq i64 %25, %21
  br i1 %26, label %88, label %27
27:
  %28 = phi i64 [ %32, %27 ], [ %21, %4 ]
  %29 = shl i64 %28, 3
  %30 = add i64 %29, %17
  %31 = inttoptr i64 %30 to ptr
  %32 = load i64, ptr %31, align 8
  %33 = shl i64 %32, 3
  %34 = add i64 %33, %17
  %35 = inttoptr i64 %34 to ptr
  %36 = load i64, ptr %35, align 8
  %37 = icmp eq i64 %36, %32
  br i1 %37, label %88, label %27
38:
  %39 = shl i64 %96, 3
  %40 = add i64 %39, %13
  %41 = inttoptr i64 %40 to ptr
  %42 = load i64, ptr %41, align 8
  %43 = shl i64 %42, 3
  %44 = add i64 %43, %17
  %45 = inttoptr i64 %44 to ptr
  %46 = load i64, ptr %45, align 8
  %47 = icmp eq i64 %46, %42
  br i1 %47, label %98, label %48
48:
  %49 = phi i64 [ %53, %48 ], [ %42, %38 ]
  %50 = shl i64 %49, 3
  %51 = add i64 %50, %17
  %52 = inttoptr i64 %51 to ptr
  %53 = load i64, ptr %52, align 8
  %54 = shl i64 %53, 3
  %55 = add i64 %54, %17
  %56 = inttoptr i64 %55 to ptr
  %57 = load i64, ptr %56, align 8
  %58 = icmp eq i64 %57, %53
  br i1 %58, label %98, label %48
59:
  %60 = phi i64 [ %61, %104 ], [ %96, %101 ]
  %61 = add nsw i64 %60, 1
  %62 = icmp slt i64 %61, %3
  br i1 %62, label %63, label %84
63:
  %64 = shl i64 %61, 3
  %65 = add i64 %64, %13
  %66 = inttoptr i64 %65 to ptr
  %67 = load i64, ptr %66, align 8
  %68 = shl i64 %67, 3
  %69 = add i64 %68, %17
  %70 = inttoptr i64 %69 to ptr
  %71 = load i64, ptr %70, align 8
  %72 = icmp eq i64 %71, %67
  br i1 %72, label %104, label %73
73:
  %74 = phi i64 [ %78, %73 ], [ %67, %63 ]
  %75 = shl i64 %74, 3
  %76 = add i64 %75, %17
  %77 = inttoptr i64 %76 to ptr
  %78 = load i64, ptr %77, align 8
  %79 = shl i64 %78, 3
  %80 = add i64 %79, %17
  %81 = inttoptr i64 %80 to ptr
  %82 = load i64, ptr %81, align 8
  %83 = icmp eq i64 %82, %78
  br i1 %83, label %104, label %73
84:
  %85 = phi i64 [ %96, %98 ], [ %96, %88 ], [ %61, %104 ], [ %103, %59 ]
  %86 = icmp slt i64 %85, %3
  %87 = zext i1 %86 to i8
  store i8 %87, ptr %0, align 1
  ret void
88:
  %89 = phi i64 [ %21, %4 ], [ %32, %27 ]
  %90 = add i64 %1, 160
  %91 = inttoptr i64 %90 to ptr
  %92 = load i64, ptr %91, align 8
  %93 = shl i64 %2, 3
  %94 = add i64 %92, %93
  %95 = inttoptr i64 %94 to ptr
  %96 = load i64, ptr %95, align 8
  %97 = icmp slt i64 %96, %3
  br i1 %97, label %38, label %84
98:
  %99 = phi i64 [ %42, %38 ], [ %53, %48 ]
  %100 = icmp eq i64 %99, %89
  br i1 %100, label %84, label %101
101:
  %102 = add nsw i64 %96, 1
  %103 = tail call i64 @llvm.smax.i64(i64 %3, i64 %102)
  br label %59
104:
  %105 = phi i64 [ %67, %63 ], [ %78, %73 ]
  %106 = icmp eq i64 %105, %89
  br i1 %106, label %84, label %59
}
define internal fastcc void @4(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca i8, align 1
  %6 = add i64 %1, 16
  %7 = inttoptr i64 %6 to ptr
  %8 = load i64, ptr %7, align 8
  %9 = add i64 %1, 80
  %10 = inttoptr i64 %9 to ptr
  %11 = load i64, ptr %10, align 8
  %12 = add i64 %1, 88
  %13 = inttoptr i64 %12 to ptr
  %14 = load i64, ptr %13, align 8
  %15 = add i64 %1, 120
  %16 = inttoptr i64 %15 to ptr
  %17 = load i64, ptr %16, align 8
  %18 = shl nsw i64 %8, 3
  %19 = mul nuw nsw i64 %18, %3
  %20 = add nsw i64 %17, %19
  %21 = add i64 %1, 8
  %22 = inttoptr i64 %21 to ptr
  %23 = load i64, ptr %22, align 8
  %24 = icmp slt i64 %23, 1
  br i1 %24, label %30, label %25
25:
  %26 = add i64 %1, 64
  %27 = inttoptr i64 %26 to ptr
  br label %81
28:
  %29 = icmp eq i64 %83, %23
  br i1 %29, label %30, label %81
30:
  %31 = tail call i64 @llvm.smax.i64(i64 %2, i64 0)
  %32 = add i64 %1, 144
  %33 = inttoptr i64 %32 to ptr
  %34 = icmp slt i64 %8, 1
  %35 = add i64 %1, 176
  %36 = inttoptr i64 %35 to ptr
  %37 = add i64 %1, 152
  %38 = inttoptr i64 %37 to ptr
  br label %39
39:
  %40 = phi i64 [ 0, %30 ], [ %43, %69 ]
  %41 = icmp eq i64 %40, %31
  br i1 %41, label %79, label %42
42:
  %43 = add nuw i64 %40, 1
  %44 = load i64, ptr %33, align 8
  %45 = mul nsw i64 %40, %18
  %46 = add nsw i64 %44, %45
  br i1 %34, label %58, label %124
47:
  %48 = phi i64 [ %52, %47 ], [ %125, %124 ]
  %49 = shl i64 %48, 3
  %50 = add i64 %49, %46
  %51 = inttoptr i64 %50 to ptr
  %52 = load i64, ptr %51, align 8
  %53 = shl i64 %52, 3
  %54 = add i64 %53, %46
  %55 = inttoptr i64 %54 to ptr
  %56 = load i64, ptr %55, align 8
  %57 = icmp eq i64 %56, %52
  br i1 %57, label %132, label %47
58:
  %59 = load i64, ptr %36, align 8
  %60 = shl i64 %40, 3
  %61 = add i64 %59, %60
  %62 = inttoptr i64 %61 to ptr
  %63 = load i64, ptr %62, align 8
  %64 = add nsw i64 %63, -1
  store i8 0, ptr %5, align 1
  call fastcc void @3(ptr %5, i64 %1, i64 %40, i64 %64)
  %65 = load i8, ptr %5, align 1
  %66 = icmp eq i8 %65, 0
  br i1 %66, label %69, label %67
67:
  %68 = phi i64 [ %80, %79 ], [ %40, %58 ]
  store i64 %68, ptr %0, align 8
  ret void
69:
  %70 = load i64, ptr %38, align 8
  %71 = add i64 %70, %60
  %72 = inttoptr i64 %71 to ptr
  %73 = load i64, ptr %72, align 8
  %74 = shl i64 %73, 3
  %75 = add i64 %74, %11
  %76 = inttoptr i64 %75 to ptr
  %77 = load i64, ptr %76, align 8
  %78 = icmp eq i64 %77, %73
  br i1 %78, label %39, label %79
79:
  %80 = add nsw i64 %2, -1
  br label %67
81:
  %82 = phi i64 [ 0, %25 ], [ %83, %28 ]
  %83 = add nuw nsw i64 %82, 1
  %84 = shl i64 %82, 3
  %85 = load i64, ptr %27, align 8
  %86 = add i64 %85, %84
  %87 = inttoptr i64 %86 to ptr
  %88 = load i64, ptr %87, align 8
  %89 = add i64 %86, 8
  %90 = inttoptr i64 %89 to ptr
  %91 = load i64, ptr %90, align 8
  %92 = sub i64 %91, %88
  %93 = tail call i64 @llvm.smax.i64(i64 %92, i64 0)
  %94 = icmp slt i64 %92, 1
  br i1 %94, label %28, label %95
95:
  %96 = phi i64 [ %98, %95 ], [ %93, %81 ]
  %97 = phi i64 [ %99, %95 ], [ %88, %81 ]
  %98 = add nsw i64 %96, -1
  %99 = add i64 %97, 1
  %100 = shl i64 %97, 3
  %101 = add i64 %20, %100
  %102 = inttoptr i64 %101 to ptr
  %103 = load i64, ptr %102, align 8
  %104 = add nsw i64 %103, %88
  %105 = shl i64 %104, 3
  %106 = add i64 %105, %14
  %107 = inttoptr i64 %106 to ptr
  store i64 %97, ptr %107, align 8
  %108 = icmp samesign ugt i64 %96, 1
  br i1 %108, label %95, label %109
109:
  %110 = phi i64 [ %112, %109 ], [ %93, %95 ]
  %111 = phi i64 [ %113, %109 ], [ %88, %95 ]
  %112 = add nsw i64 %110, -1
  %113 = add i64 %111, 1
  %114 = shl i64 %111, 3
  %115 = add i64 %114, %11
  %116 = inttoptr i64 %115 to ptr
  %117 = load i64, ptr %116, align 8
  %118 = add nsw i64 %117, %88
  %119 = shl i64 %118, 3
  %120 = add i64 %119, %14
  %121 = inttoptr i64 %120 to ptr
  %122 = load i64, ptr %121, align 8
  store i64 %122, ptr %116, align 8
  %123 = icmp samesign ugt i64 %110, 1
  br i1 %123, label %109, label %28
124:
  %125 = phi i64 [ %126, %153 ], [ 0, %42 ]
  %126 = add nuw nsw i64 %125, 1
  %127 = shl i64 %125, 3
  %128 = add i64 %127, %46
  %129 = inttoptr i64 %128 to ptr
  %130 = load i64, ptr %129, align 8
  %131 = icmp eq i64 %130, %125
  br i1 %131, label %132, label %47
132:
  %133 = phi i64 [ %125, %124 ], [ %52, %47 ]
  %134 = add i64 %127, %11
  %135 = inttoptr i64 %134 to ptr
  %136 = load i64, ptr %135, align 8
  %137 = shl i64 %136, 3
  %138 = add i64 %137, %46
  %139 = inttoptr i64 %138 to ptr
  %140 = load i64, ptr %139, align 8
  %141 = icmp eq i64 %140, %136
  br i1 %141, label %153, label %142
142:
  %143 = phi i64 [ %147, %142 ], [ %136, %132 ]
  %144 = shl i64 %143, 3
  %145 = add i64 %144, %46
  %146 = inttoptr i64 %145 to ptr
  %147 = load i64, ptr %146, align 8
  %148 = shl i64 %147, 3
  %149 = add i64 %148, %46
  %150 = inttoptr i64 %149 to ptr
  %151 = load i64, ptr %150, align 8
  %152 = icmp eq i64 %151, %147
  br i1 %152, label %153, label %142
153:
  %154 = phi i64 [ %136, %132 ], [ %147, %142 ]
  %155 = tail call i64 @llvm.smax.i64(i64 %133, i64 %154)
  %156 = tail call i64 @llvm.smin.i64(i64 %133, i64 %154)
  %157 = shl i64 %155, 3
  %158 = add i64 %157, %46
  %159 = inttoptr i64 %158 to ptr
  store i64 %156, ptr %159, align 8
  %160 = icmp eq i64 %8, %126
  br i1 %160, label %58, label %124
}
define noundef i64 @canonical(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  %5 = alloca i8, align 1
  %6 = alloca i8, align 1
  %7 = alloca i64, align 8
  %8 = alloca i8, align 1
  %9 = alloca i64, align 8
  %10 = alloca i8, align 1
  %11 = alloca i64, align 8
  %12 = alloca i64, align 8
  %13 = alloca i64, align 8
  %14 = alloca i64, align 8
  store i64 0, ptr %14, align 8
  %15 = inttoptr i64 %2 to ptr
  %16 = load i64, ptr %15, align 8
  %17 = add i64 %2, 96
  %18 = inttoptr i64 %17 to ptr
  %19 = load i64, ptr %18, align 8
  %20 = add i64 %2, 48
  %21 = inttoptr i64 %20 to ptr
  %22 = load i64, ptr %21, align 8
  %23 = icmp eq i64 %22, 0
  br i1 %23, label %34, label %24
24:
  %25 = add i64 %2, 184
  %26 = inttoptr i64 %25 to ptr
  %27 = load i64, ptr %26, align 8
  %28 = add i64 %2, 56
  %29 = inttoptr i64 %28 to ptr
  %30 = load i64, ptr %29, align 8
  %31 = inttoptr i64 %22 to ptr
  %32 = tail call i64 %31(i64 %0, i64 %27, i64 %30)
  %33 = load i64, ptr %26, align 8
  br label %34
34:
  %35 = phi i64 [ %33, %24 ], [ %0, %3 ]
  %36 = add i64 %2, 8
  %37 = inttoptr i64 %36 to ptr
  %38 = load i64, ptr %37, align 8
  %39 = icmp eq i64 %38, 0
  br i1 %39, label %40, label %52
40:
  %41 = icmp slt i64 %16, 1
  br i1 %41, label %781, label %42
42:
  %43 = phi i64 [ %44, %42 ], [ 0, %40 ]
  %44 = add nuw nsw i64 %43, 1
  %45 = shl i64 %43, 3
  %46 = add i64 %45, %35
  %47 = inttoptr i64 %46 to ptr
  %48 = load i64, ptr %47, align 8
  %49 = add i64 %45, %1
  %50 = inttoptr i64 %49 to ptr
  store i64 %48, ptr %50, align 8
  %51 = icmp eq i64 %16, %44
  br i1 %51, label %781, label %42
52:
  %53 = add i64 %2, 16
  %54 = inttoptr i64 %53 to ptr
  %55 = load i64, ptr %54, align 8
  %56 = add i64 %2, 40
  %57 = inttoptr i64 %56 to ptr
  %58 = load i64, ptr %57, align 8
  %59 = icmp eq i64 %58, 0
  br i1 %59, label %75, label %60
60:
  %61 = icmp slt i64 %55, 1
  %62 = add i64 %2, 136
  %63 = inttoptr i64 %62 to ptr
  br i1 %61, label %66, label %681
64:
  %65 = load i64, ptr %57, align 8
  br label %66
66:
  %67 = phi i64 [ %65, %64 ], [ %58, %60 ]
  %68 = add i64 %2, 128
  %69 = inttoptr i64 %68 to ptr
  %70 = load i64, ptr %69, align 8
  %71 = inttoptr i64 %67 to ptr
  %72 = tail call i64 %71(i64 %35, i64 %70)
  %73 = load i64, ptr %69, align 8
  %74 = load i64, ptr %63, align 8
  store i64 0, ptr %14, align 8
  call fastcc void @0(ptr %14, i64 %2, i64 %73, i64 %74)
  br label %608
75:
  %76 = add i64 %2, 128
  %77 = inttoptr i64 %76 to ptr
  %78 = load i64, ptr %77, align 8
  %79 = tail call i64 @llvm.smax.i64(i64 %38, i64 0)
  %80 = icmp eq i64 %79, 0
  br i1 %80, label %88, label %81
81:
  %82 = add i64 %2, 64
  %83 = inttoptr i64 %82 to ptr
  br label %128
84:
  %85 = icmp eq i64 %38, %130
  br i1 %85, label %86, label %128
86:
  %87 = load i64, ptr %54, align 8
  br label %88
88:
  %89 = phi i64 [ %87, %86 ], [ %55, %75 ]
  %90 = add i64 %2, 72
  %91 = inttoptr i64 %90 to ptr
  %92 = load i64, ptr %91, align 8
  %93 = add i64 %2, 192
  %94 = inttoptr i64 %93 to ptr
  %95 = load i64, ptr %94, align 8
  %96 = shl i64 %89, 3
  %97 = add i64 %96, %92
  %98 = inttoptr i64 %97 to ptr
  store i64 %95, ptr %98, align 8
  %99 = load i64, ptr %54, align 8
  %100 = load i64, ptr %91, align 8
  %101 = add i64 %2, 24
  %102 = inttoptr i64 %101 to ptr
  %103 = load i64, ptr %102, align 8
  %104 = inttoptr i64 %103 to ptr
  %105 = tail call i64 %104(i64 %35, i64 %78, i64 %100)
  %106 = icmp slt i64 %99, 1
  br i1 %106, label %159, label %107
107:
  %108 = phi i64 [ %109, %107 ], [ 0, %88 ]
  %109 = add nuw nsw i64 %108, 1
  %110 = shl i64 %108, 3
  %111 = add i64 %110, %78
  %112 = inttoptr i64 %111 to ptr
  %113 = load i64, ptr %112, align 8
  %114 = mul i64 %113, -7046029254386353131
  %115 = add i64 %110, %100
  %116 = inttoptr i64 %115 to ptr
  %117 = load i64, ptr %116, align 8
  %118 = add i64 %114, %117
  %119 = lshr i64 %118, 32
  %120 = xor i64 %119, %118
  %121 = mul i64 %120, -2960836687051489901
  %122 = lshr i64 %121, 32
  %123 = xor i64 %122, %121
  %124 = mul i64 %123, -2960836687051489901
  %125 = lshr i64 %124, 32
  %126 = xor i64 %125, %124
  store i64 %126, ptr %112, align 8
  store i64 0, ptr %116, align 8
  %127 = icmp eq i64 %99, %109
  br i1 %127, label %159, label %107
128:
  %129 = phi i64 [ 0, %81 ], [ %130, %84 ]
  %130 = add nuw nsw i64 %129, 1
  %131 = lshr i64 %130, 32
  %132 = xor i64 %131, %130
  %133 = mul i64 %132, -2960836687051489901
  %134 = lshr i64 %133, 32
  %135 = xor i64 %134, %133
  %136 = mul i64 %135, -2960836687051489901
  %137 = lshr i64 %136, 32
  %138 = xor i64 %137, %136
  %139 = load i64, ptr %83, align 8
  %140 = shl i64 %129, 3
  %141 = add i64 %139, %140
  %142 = inttoptr i64 %141 to ptr
  %143 = load i64, ptr %142, align 8
  %144 = shl i64 %130, 3
  %145 = add i64 %144, %139
  %146 = inttoptr i64 %145 to ptr
  %147 = load i64, ptr %146, align 8
  %148 = sub i64 %147, %143
  %149 = icmp slt i64 %148, 1
  br i1 %149, label %84, label %150
150:
  %151 = phi i64 [ %153, %150 ], [ %148, %128 ]
  %152 = phi i64 [ %154, %150 ], [ %143, %128 ]
  %153 = add nsw i64 %151, -1
  %154 = add i64 %152, 1
  %155 = shl i64 %152, 3
  %156 = add i64 %155, %78
  %157 = inttoptr i64 %156 to ptr
  store i64 %138, ptr %157, align 8
  %158 = icmp samesign ugt i64 %151, 1
  br i1 %158, label %150, label %84
159:
  %160 = load i64, ptr %91, align 8
  %161 = load i64, ptr %54, align 8
  %162 = shl i64 %161, 3
  %163 = add i64 %162, %160
  %164 = inttoptr i64 %163 to ptr
  store i64 0, ptr %164, align 8
  %165 = load i64, ptr %54, align 8
  %166 = icmp sgt i64 %165, 12
  %167 = load i64, ptr %77, align 8
  br i1 %166, label %168, label %689
168:
  %169 = add i64 %2, 136
  %170 = inttoptr i64 %169 to ptr
  %171 = load i64, ptr %170, align 8
  br label %179
172:
  %173 = load i64, ptr %77, align 8
  %174 = load i64, ptr %54, align 8
  %175 = add i64 %2, 136
  %176 = inttoptr i64 %175 to ptr
  %177 = load i64, ptr %176, align 8
  %178 = icmp slt i64 %174, 1
  br i1 %178, label %184, label %179
179:
  %180 = phi i64 [ %171, %168 ], [ %177, %172 ]
  %181 = phi ptr [ %170, %168 ], [ %176, %172 ]
  %182 = phi i64 [ %167, %168 ], [ %173, %172 ]
  %183 = phi i64 [ %165, %168 ], [ %174, %172 ]
  br label %227
184:
  %185 = phi i64 [ %177, %172 ], [ %180, %227 ]
  %186 = phi ptr [ %176, %172 ], [ %181, %227 ]
  %187 = phi i64 [ %173, %172 ], [ %182, %227 ]
  store i64 0, ptr %13, align 8
  call fastcc void @0(ptr %13, i64 %2, i64 %187, i64 %185)
  %188 = load i64, ptr %13, align 8
  %189 = load i64, ptr %54, align 8
  %190 = icmp slt i64 %188, %189
  br i1 %190, label %193, label %234
191:
  %192 = load i64, ptr %54, align 8
  br label %193
193:
  %194 = phi i64 [ %192, %191 ], [ %189, %184 ]
  %195 = phi i64 [ %225, %191 ], [ %188, %184 ]
  %196 = load i64, ptr %91, align 8
  %197 = load i64, ptr %102, align 8
  %198 = inttoptr i64 %197 to ptr
  %199 = tail call i64 %198(i64 %35, i64 %187, i64 %196)
  %200 = icmp slt i64 %194, 1
  br i1 %200, label %224, label %201
201:
  %202 = phi i64 [ %203, %201 ], [ 0, %193 ]
  %203 = add nuw nsw i64 %202, 1
  %204 = shl i64 %202, 3
  %205 = add i64 %204, %187
  %206 = inttoptr i64 %205 to ptr
  %207 = load i64, ptr %206, align 8
  %208 = mul i64 %207, -7046029254386353131
  %209 = add i64 %204, %196
  %210 = inttoptr i64 %209 to ptr
  %211 = load i64, ptr %210, align 8
  %212 = add i64 %208, %211
  %213 = lshr i64 %212, 32
  %214 = xor i64 %213, %212
  %215 = mul i64 %214, -2960836687051489901
  %216 = lshr i64 %215, 32
  %217 = xor i64 %216, %215
  %218 = mul i64 %217, -2960836687051489901
  %219 = lshr i64 %218, 32
  %220 = xor i64 %219, %218
  store i64 %220, ptr %206, align 8
  store i64 0, ptr %210, align 8
  %221 = icmp eq i64 %194, %203
  br i1 %221, label %224, label %201
222:
  %223 = icmp slt i64 %225, %189
  br i1 %223, label %191, label %234
224:
  store i64 0, ptr %12, align 8
  call fastcc void @0(ptr %12, i64 %2, i64 %187, i64 %185)
  %225 = load i64, ptr %12, align 8
  %226 = icmp sgt i64 %225, %195
  br i1 %226, label %222, label %234
227:
  %228 = phi i64 [ %229, %227 ], [ 0, %179 ]
  %229 = add nuw nsw i64 %228, 1
  %230 = shl i64 %228, 3
  %231 = add i64 %230, %180
  %232 = inttoptr i64 %231 to ptr
  store i64 %228, ptr %232, align 8
  %233 = icmp eq i64 %183, %229
  br i1 %233, label %184, label %227
234:
  %235 = phi i64 [ %188, %184 ], [ %225, %222 ], [ %195, %224 ]
  %236 = icmp slt i64 %235, %55
  br i1 %236, label %237, label %608
237:
  store i64 0, ptr %9, align 8
  store i8 0, ptr %10, align 1
  store i64 0, ptr %11, align 8
  %238 = add i64 %2, 104
  %239 = inttoptr i64 %238 to ptr
  %240 = load i64, ptr %239, align 8
  %241 = load i64, ptr %186, align 8
  %242 = load i64, ptr %37, align 8
  %243 = icmp slt i64 %242, 1
  br i1 %243, label %411, label %244
244:
  %245 = add i64 %2, 64
  %246 = inttoptr i64 %245 to ptr
  %247 = add i64 %2, 80
  %248 = inttoptr i64 %247 to ptr
  br label %335
249:
  %250 = icmp eq i64 %337, %242
  br i1 %250, label %251, label %335
251:
  %252 = load i64, ptr %37, align 8
  %253 = icmp slt i64 %252, 1
  br i1 %253, label %411, label %254
254:
  %255 = add i64 %2, 32
  %256 = inttoptr i64 %255 to ptr
  br label %363
257:
  %258 = phi i64 [ %378, %331 ], [ %370, %375 ]
  %259 = load i64, ptr %77, align 8
  %260 = load i64, ptr %186, align 8
  %261 = shl i64 %258, 3
  %262 = add i64 %260, %261
  %263 = inttoptr i64 %262 to ptr
  %264 = load i64, ptr %263, align 8
  %265 = shl i64 %264, 3
  %266 = add i64 %265, %259
  %267 = inttoptr i64 %266 to ptr
  %268 = load i64, ptr %267, align 8
  %269 = add nsw i64 %258, 1
  %270 = icmp slt i64 %269, %373
  br i1 %270, label %271, label %377
271:
  %272 = shl i64 %269, 3
  %273 = add i64 %260, %272
  %274 = inttoptr i64 %273 to ptr
  %275 = load i64, ptr %274, align 8
  %276 = shl i64 %275, 3
  %277 = add i64 %276, %259
  %278 = inttoptr i64 %277 to ptr
  %279 = load i64, ptr %278, align 8
  %280 = icmp eq i64 %279, %268
  br i1 %280, label %281, label %377
281:
  %282 = phi i64 [ %285, %284 ], [ %269, %271 ]
  %283 = icmp eq i64 %282, %376
  br i1 %283, label %377, label %284
284:
  %285 = add nsw i64 %282, 1
  %286 = shl i64 %285, 3
  %287 = add i64 %286, %260
  %288 = inttoptr i64 %287 to ptr
  %289 = load i64, ptr %288, align 8
  %290 = shl i64 %289, 3
  %291 = add i64 %290, %259
  %292 = inttoptr i64 %291 to ptr
  %293 = load i64, ptr %292, align 8
  %294 = icmp eq i64 %293, %268
  br i1 %294, label %281, label %377
295:
  %296 = load i64, ptr %248, align 8
  %297 = add i64 %296, %406
  %298 = inttoptr i64 %297 to ptr
  store i64 %396, ptr %298, align 8
  %299 = sub nsw i64 %405, %370
  %300 = add i64 %296, %390
  %301 = inttoptr i64 %300 to ptr
  store i64 %299, ptr %301, align 8
  %302 = load i64, ptr %256, align 8
  %303 = load i64, ptr %18, align 8
  %304 = inttoptr i64 %302 to ptr
  %305 = tail call i64 %304(i64 %35, i64 %296, i64 %303)
  store i64 %299, ptr %298, align 8
  store i64 %396, ptr %301, align 8
  %306 = load i64, ptr %18, align 8
  %307 = load i64, ptr %15, align 8
  %308 = tail call i64 @llvm.smax.i64(i64 %307, i64 0)
  br label %309
309:
  %310 = phi i64 [ 0, %295 ], [ %315, %313 ]
  %311 = phi i64 [ %308, %295 ], [ %314, %313 ]
  %312 = icmp eq i64 %310, %308
  br i1 %312, label %326, label %313
313:
  %314 = add nsw i64 %311, -1
  %315 = add nuw i64 %310, 1
  %316 = shl i64 %310, 3
  %317 = add i64 %316, %35
  %318 = inttoptr i64 %317 to ptr
  %319 = load i64, ptr %318, align 8
  %320 = add i64 %316, %306
  %321 = inttoptr i64 %320 to ptr
  %322 = load i64, ptr %321, align 8
  %323 = icmp eq i64 %319, %322
  br i1 %323, label %309, label %324
324:
  %325 = icmp sgt i64 %311, 0
  br i1 %325, label %327, label %326
326:
  store i64 %405, ptr %392, align 8
  br label %329
327:
  %328 = icmp sgt i64 %398, 1
  br i1 %328, label %397, label %329
329:
  %330 = icmp sgt i64 %382, 1
  br i1 %330, label %381, label %331
331:
  %332 = icmp slt i64 %378, %373
  br i1 %332, label %257, label %333
333:
  %334 = icmp eq i64 %365, %252
  br i1 %334, label %411, label %363
335:
  %336 = phi i64 [ 0, %244 ], [ %337, %249 ]
  %337 = add nuw nsw i64 %336, 1
  %338 = shl i64 %336, 3
  %339 = load i64, ptr %246, align 8
  %340 = add i64 %339, %338
  %341 = inttoptr i64 %340 to ptr
  %342 = load i64, ptr %341, align 8
  %343 = add i64 %340, 8
  %344 = inttoptr i64 %343 to ptr
  %345 = load i64, ptr %344, align 8
  %346 = sub i64 %345, %342
  %347 = icmp slt i64 %346, 1
  br i1 %347, label %249, label %348
348:
  %349 = phi i64 [ %351, %348 ], [ %346, %335 ]
  %350 = phi i64 [ %352, %348 ], [ %342, %335 ]
  %351 = add nsw i64 %349, -1
  %352 = add i64 %350, 1
  %353 = load i64, ptr %248, align 8
  %354 = load i64, ptr %246, align 8
  %355 = add i64 %354, %338
  %356 = inttoptr i64 %355 to ptr
  %357 = load i64, ptr %356, align 8
  %358 = sub nsw i64 %350, %357
  %359 = shl i64 %350, 3
  %360 = add i64 %353, %359
  %361 = inttoptr i64 %360 to ptr
  store i64 %358, ptr %361, align 8
  %362 = icmp samesign ugt i64 %349, 1
  br i1 %362, label %348, label %249
363:
  %364 = phi i64 [ 0, %254 ], [ %365, %333 ]
  %365 = add nuw nsw i64 %364, 1
  %366 = shl i64 %364, 3
  %367 = load i64, ptr %246, align 8
  %368 = add i64 %367, %366
  %369 = inttoptr i64 %368 to ptr
  %370 = load i64, ptr %369, align 8
  %371 = add i64 %368, 8
  %372 = inttoptr i64 %371 to ptr
  %373 = load i64, ptr %372, align 8
  %374 = icmp slt i64 %370, %373
  br i1 %374, label %375, label %333
375:
  %376 = add nsw i64 %373, -1
  br label %257
377:
  %378 = phi i64 [ %269, %271 ], [ %269, %257 ], [ %285, %284 ], [ %373, %281 ]
  %379 = sub i64 %378, %258
  %380 = icmp slt i64 %379, 1
  br i1 %380, label %331, label %381
381:
  %382 = phi i64 [ %384, %329 ], [ %379, %377 ]
  %383 = phi i64 [ %385, %329 ], [ %258, %377 ]
  %384 = add nsw i64 %382, -1
  %385 = add i64 %383, 1
  %386 = shl i64 %383, 3
  %387 = add i64 %386, %241
  %388 = inttoptr i64 %387 to ptr
  %389 = load i64, ptr %388, align 8
  %390 = shl i64 %389, 3
  %391 = add i64 %390, %240
  %392 = inttoptr i64 %391 to ptr
  store i64 %389, ptr %392, align 8
  %393 = sub i64 %383, %258
  %394 = icmp eq i64 %393, 0
  br i1 %394, label %329, label %395
395:
  %396 = sub nsw i64 %389, %370
  br label %397
397:
  %398 = phi i64 [ %393, %395 ], [ %400, %327 ]
  %399 = phi i64 [ %258, %395 ], [ %401, %327 ]
  %400 = add nsw i64 %398, -1
  %401 = add i64 %399, 1
  %402 = shl i64 %399, 3
  %403 = add i64 %402, %241
  %404 = inttoptr i64 %403 to ptr
  %405 = load i64, ptr %404, align 8
  %406 = shl i64 %405, 3
  %407 = add i64 %406, %240
  %408 = inttoptr i64 %407 to ptr
  %409 = load i64, ptr %408, align 8
  %410 = icmp eq i64 %409, %405
  br i1 %410, label %295, label %327
411:
  %412 = load i64, ptr %239, align 8
  %413 = add i64 %2, 144
  %414 = inttoptr i64 %413 to ptr
  %415 = load i64, ptr %414, align 8
  %416 = load i64, ptr %54, align 8
  %417 = icmp slt i64 %416, 1
  br i1 %417, label %588, label %578
418:
  call fastcc void @1(ptr %9, i64 %2, i64 %35, i64 0, i64 0)
  br label %598
419:
  %420 = phi i64 [ %576, %574 ], [ 0, %591 ]
  %421 = phi i64 [ %575, %574 ], [ 0, %591 ]
  %422 = load i64, ptr %54, align 8
  %423 = load i64, ptr %593, align 8
  %424 = shl i64 %420, 3
  %425 = add i64 %423, %424
  %426 = inttoptr i64 %425 to ptr
  %427 = load i64, ptr %426, align 8
  %428 = load i64, ptr %595, align 8
  %429 = add i64 %428, %424
  %430 = inttoptr i64 %429 to ptr
  %431 = load i64, ptr %430, align 8
  %432 = icmp slt i64 %427, %431
  br i1 %432, label %433, label %445
433:
  store i8 0, ptr %5, align 1
  call fastcc void @3(ptr %5, i64 %2, i64 %420, i64 %427)
  %434 = load i8, ptr %5, align 1
  %435 = icmp eq i8 %434, 0
  br i1 %435, label %445, label %436
436:
  %437 = add nsw i64 %431, -1
  br label %438
438:
  %439 = phi i64 [ %442, %441 ], [ %427, %436 ]
  %440 = icmp eq i64 %439, %437
  br i1 %440, label %445, label %441
441:
  %442 = add nsw i64 %439, 1
  store i8 0, ptr %6, align 1
  call fastcc void @3(ptr %6, i64 %2, i64 %420, i64 %442)
  %443 = load i8, ptr %6, align 1
  %444 = icmp eq i8 %443, 0
  br i1 %444, label %445, label %438
445:
  %446 = phi i64 [ %427, %433 ], [ %427, %419 ], [ %431, %438 ], [ %442, %441 ]
  %447 = add nsw i64 %446, 1
  store i64 %447, ptr %426, align 8
  %448 = load i64, ptr %595, align 8
  %449 = add i64 %448, %424
  %450 = inttoptr i64 %449 to ptr
  %451 = load i64, ptr %450, align 8
  %452 = icmp slt i64 %446, %451
  br i1 %452, label %453, label %565
453:
  %454 = load i64, ptr %77, align 8
  %455 = shl nsw i64 %422, 3
  %456 = mul nsw i64 %455, %420
  %457 = add nsw i64 %454, %456
  %458 = load i64, ptr %186, align 8
  %459 = add nsw i64 %458, %456
  %460 = add nsw i64 %457, %455
  %461 = icmp slt i64 %422, 1
  br i1 %461, label %462, label %464
462:
  %463 = add nsw i64 %459, %455
  br label %502
464:
  %465 = phi i64 [ %466, %464 ], [ 0, %453 ]
  %466 = add nuw nsw i64 %465, 1
  %467 = shl i64 %465, 3
  %468 = add i64 %467, %457
  %469 = inttoptr i64 %468 to ptr
  %470 = load i64, ptr %469, align 8
  %471 = add i64 %467, %460
  %472 = inttoptr i64 %471 to ptr
  store i64 %470, ptr %472, align 8
  %473 = icmp eq i64 %422, %466
  br i1 %473, label %474, label %464
474:
  %475 = add nsw i64 %459, %455
  br label %476
476:
  %477 = phi i64 [ %478, %476 ], [ 0, %474 ]
  %478 = add nuw nsw i64 %477, 1
  %479 = shl i64 %477, 3
  %480 = add i64 %479, %459
  %481 = inttoptr i64 %480 to ptr
  %482 = load i64, ptr %481, align 8
  %483 = add i64 %479, %475
  %484 = inttoptr i64 %483 to ptr
  store i64 %482, ptr %484, align 8
  %485 = icmp eq i64 %422, %478
  br i1 %485, label %486, label %476
486:
  %487 = load i64, ptr %239, align 8
  %488 = load i64, ptr %414, align 8
  %489 = add nuw nsw i64 %420, 1
  %490 = mul nuw nsw i64 %455, %489
  %491 = add nsw i64 %488, %490
  br label %492
492:
  %493 = phi i64 [ %494, %492 ], [ 0, %486 ]
  %494 = add nuw nsw i64 %493, 1
  %495 = shl i64 %493, 3
  %496 = add i64 %495, %487
  %497 = inttoptr i64 %496 to ptr
  %498 = load i64, ptr %497, align 8
  %499 = add i64 %491, %495
  %500 = inttoptr i64 %499 to ptr
  store i64 %498, ptr %500, align 8
  %501 = icmp eq i64 %422, %494
  br i1 %501, label %502, label %492
502:
  %503 = phi i64 [ %463, %462 ], [ %475, %492 ]
  %504 = shl i64 %446, 3
  %505 = add i64 %459, %504
  %506 = inttoptr i64 %505 to ptr
  %507 = load i64, ptr %506, align 8
  %508 = load i64, ptr %597, align 8
  %509 = add i64 %508, %424
  %510 = inttoptr i64 %509 to ptr
  store i64 %507, ptr %510, align 8
  %511 = shl i64 %507, 3
  %512 = add i64 %511, %457
  %513 = inttoptr i64 %512 to ptr
  %514 = load i64, ptr %513, align 8
  %515 = xor i64 %514, -7046029254386353131
  %516 = lshr i64 %515, 32
  %517 = xor i64 %516, %515
  %518 = mul i64 %517, -2960836687051489901
  %519 = lshr i64 %518, 32
  %520 = xor i64 %519, %518
  %521 = mul i64 %520, -2960836687051489901
  %522 = lshr i64 %521, 32
  %523 = xor i64 %522, %521
  %524 = add i64 %511, %460
  %525 = inttoptr i64 %524 to ptr
  store i64 %523, ptr %525, align 8
  store i64 0, ptr %7, align 8
  call fastcc void @0(ptr %7, i64 %2, i64 %460, i64 %503)
  %526 = load i64, ptr %7, align 8
  %527 = load i64, ptr %54, align 8
  %528 = icmp slt i64 %526, %527
  br i1 %528, label %531, label %567
529:
  %530 = load i64, ptr %54, align 8
  br label %531
531:
  %532 = phi i64 [ %530, %529 ], [ %527, %502 ]
  %533 = phi i64 [ %561, %529 ], [ %526, %502 ]
  %534 = load i64, ptr %91, align 8
  %535 = load i64, ptr %102, align 8
  %536 = inttoptr i64 %535 to ptr
  %537 = tail call i64 %536(i64 %35, i64 %460, i64 %534)
  %538 = icmp slt i64 %532, 1
  br i1 %538, label %560, label %539
539:
  %540 = phi i64 [ %541, %539 ], [ 0, %531 ]
  %541 = add nuw nsw i64 %540, 1
  %542 = shl i64 %540, 3
  %543 = add i64 %542, %460
  %544 = inttoptr i64 %543 to ptr
  %545 = load i64, ptr %544, align 8
  %546 = mul i64 %545, -7046029254386353131
  %547 = add i64 %542, %534
  %548 = inttoptr i64 %547 to ptr
  %549 = load i64, ptr %548, align 8
  %550 = add i64 %546, %549
  %551 = lshr i64 %550, 32
  %552 = xor i64 %551, %550
  %553 = mul i64 %552, -2960836687051489901
  %554 = lshr i64 %553, 32
  %555 = xor i64 %554, %553
  %556 = mul i64 %555, -2960836687051489901
  %557 = lshr i64 %556, 32
  %558 = xor i64 %557, %556
  store i64 %558, ptr %544, align 8
  store i64 0, ptr %548, align 8
  %559 = icmp eq i64 %532, %541
  br i1 %559, label %560, label %539
560:
  store i64 0, ptr %4, align 8
  call fastcc void @0(ptr %4, i64 %2, i64 %460, i64 %503)
  %561 = load i64, ptr %4, align 8
  %562 = icmp sgt i64 %561, %533
  %563 = icmp slt i64 %561, %527
  %564 = and i1 %562, %563
  br i1 %564, label %529, label %567
565:
  %566 = add nsw i64 %420, -1
  br label %574
567:
  %568 = add nuw nsw i64 %420, 1
  store i8 0, ptr %10, align 1
  call fastcc void @2(ptr %10, i64 %2, i64 %568)
  %569 = load i8, ptr %10, align 1
  %570 = icmp eq i8 %569, 0
  br i1 %570, label %571, label %574
571:
  store i64 0, ptr %11, align 8
  call fastcc void @1(ptr %11, i64 %2, i64 %35, i64 %568, i64 %421)
  %572 = load i64, ptr %11, align 8
  %573 = add nsw i64 %421, 1
  br label %574
574:
  %575 = phi i64 [ %421, %565 ], [ %573, %571 ], [ %421, %567 ]
  %576 = phi i64 [ %566, %565 ], [ %572, %571 ], [ %568, %567 ]
  %577 = icmp sgt i64 %576, -1
  br i1 %577, label %419, label %598
578:
  %579 = phi i64 [ %580, %578 ], [ 0, %411 ]
  %580 = add nuw nsw i64 %579, 1
  %581 = shl i64 %579, 3
  %582 = add i64 %581, %412
  %583 = inttoptr i64 %582 to ptr
  %584 = load i64, ptr %583, align 8
  %585 = add i64 %581, %415
  %586 = inttoptr i64 %585 to ptr
  store i64 %584, ptr %586, align 8
  %587 = icmp eq i64 %416, %580
  br i1 %587, label %588, label %578
588:
  store i8 0, ptr %8, align 1
  call fastcc void @2(ptr %8, i64 %2, i64 0)
  %589 = load i8, ptr %8, align 1
  %590 = icmp eq i8 %589, 0
  br i1 %590, label %418, label %591
591:
  %592 = add i64 %2, 176
  %593 = inttoptr i64 %592 to ptr
  %594 = add i64 %2, 168
  %595 = inttoptr i64 %594 to ptr
  %596 = add i64 %2, 152
  %597 = inttoptr i64 %596 to ptr
  br label %419
598:
  %599 = add i64 %2, 120
  %600 = inttoptr i64 %599 to ptr
  %601 = load i64, ptr %600, align 8
  %602 = shl nsw i64 %55, 3
  %603 = add nsw i64 %601, %602
  %604 = add i64 %2, 80
  %605 = inttoptr i64 %604 to ptr
  %606 = load i64, ptr %605, align 8
  %607 = icmp slt i64 %55, 1
  br i1 %607, label %764, label %754
608:
  %609 = phi ptr [ %63, %66 ], [ %186, %234 ]
  %610 = load i64, ptr %609, align 8
  %611 = load i64, ptr %37, align 8
  %612 = icmp slt i64 %611, 1
  br i1 %612, label %666, label %613
613:
  %614 = add i64 %2, 64
  %615 = inttoptr i64 %614 to ptr
  %616 = add i64 %2, 80
  %617 = inttoptr i64 %616 to ptr
  br label %621
618:
  %619 = phi i64 [ %622, %621 ], [ %652, %635 ]
  %620 = icmp eq i64 %624, %611
  br i1 %620, label %654, label %621
621:
  %622 = phi i64 [ 0, %613 ], [ %619, %618 ]
  %623 = phi i64 [ 0, %613 ], [ %624, %618 ]
  %624 = add nuw nsw i64 %623, 1
  %625 = shl i64 %623, 3
  %626 = load i64, ptr %615, align 8
  %627 = add i64 %626, %625
  %628 = inttoptr i64 %627 to ptr
  %629 = load i64, ptr %628, align 8
  %630 = add i64 %627, 8
  %631 = inttoptr i64 %630 to ptr
  %632 = load i64, ptr %631, align 8
  %633 = sub i64 %632, %629
  %634 = icmp slt i64 %633, 1
  br i1 %634, label %618, label %635
635:
  %636 = phi i64 [ %652, %635 ], [ %622, %621 ]
  %637 = phi i64 [ %639, %635 ], [ %633, %621 ]
  %638 = phi i64 [ %640, %635 ], [ %629, %621 ]
  %639 = add nsw i64 %637, -1
  %640 = add i64 %638, 1
  %641 = load i64, ptr %617, align 8
  %642 = shl i64 %638, 3
  %643 = add i64 %642, %610
  %644 = inttoptr i64 %643 to ptr
  %645 = load i64, ptr %644, align 8
  %646 = sub nsw i64 %638, %629
  %647 = shl i64 %645, 3
  %648 = add i64 %647, %641
  %649 = inttoptr i64 %648 to ptr
  store i64 %646, ptr %649, align 8
  %650 = load i64, ptr %644, align 8
  %651 = xor i64 %650, %638
  %652 = or i64 %651, %636
  %653 = icmp samesign ugt i64 %637, 1
  br i1 %653, label %635, label %618
654:
  %655 = phi i64 [ %700, %713 ], [ %619, %618 ]
  %656 = icmp eq i64 %655, 0
  br i1 %656, label %666, label %657
657:
  %658 = add i64 %2, 32
  %659 = inttoptr i64 %658 to ptr
  %660 = load i64, ptr %659, align 8
  %661 = add i64 %2, 80
  %662 = inttoptr i64 %661 to ptr
  %663 = load i64, ptr %662, align 8
  %664 = inttoptr i64 %660 to ptr
  %665 = tail call i64 %664(i64 %35, i64 %663, i64 %19)
  br label %666
666:
  %667 = phi i64 [ %19, %657 ], [ %35, %654 ], [ %35, %608 ], [ %35, %689 ]
  %668 = icmp ne i64 %667, %1
  %669 = icmp sgt i64 %16, 0
  %670 = select i1 %668, i1 %669, i1 false
  br i1 %670, label %671, label %781
671:
  %672 = phi i64 [ %673, %671 ], [ 0, %666 ]
  %673 = add nuw nsw i64 %672, 1
  %674 = shl i64 %672, 3
  %675 = add i64 %674, %667
  %676 = inttoptr i64 %675 to ptr
  %677 = load i64, ptr %676, align 8
  %678 = add i64 %674, %1
  %679 = inttoptr i64 %678 to ptr
  store i64 %677, ptr %679, align 8
  %680 = icmp eq i64 %16, %673
  br i1 %680, label %781, label %671
681:
  %682 = phi i64 [ %683, %681 ], [ 0, %60 ]
  %683 = add nuw nsw i64 %682, 1
  %684 = load i64, ptr %63, align 8
  %685 = shl i64 %682, 3
  %686 = add i64 %684, %685
  %687 = inttoptr i64 %686 to ptr
  store i64 %682, ptr %687, align 8
  %688 = icmp eq i64 %683, %55
  br i1 %688, label %64, label %681
689:
  %690 = add i64 %2, 80
  %691 = inttoptr i64 %690 to ptr
  %692 = load i64, ptr %691, align 8
  %693 = load i64, ptr %37, align 8
  %694 = icmp slt i64 %693, 1
  br i1 %694, label %666, label %695
695:
  %696 = add i64 %2, 64
  %697 = inttoptr i64 %696 to ptr
  br label %715
698:
  %699 = phi i64 [ %717, %715 ], [ %711, %702 ]
  %700 = phi i64 [ %716, %715 ], [ %709, %702 ]
  %701 = icmp eq i64 %719, %693
  br i1 %701, label %713, label %715
702:
  %703 = add nsw i64 %735, -1
  %704 = add i64 %734, 1
  %705 = add i64 %736, %692
  %706 = inttoptr i64 %705 to ptr
  store i64 %752, ptr %706, align 8
  %707 = sub nsw i64 %734, %724
  %708 = xor i64 %752, %707
  %709 = or i64 %708, %732
  %710 = add i64 %707, %733
  %711 = sub i64 %710, %752
  %712 = icmp sgt i64 %735, 1
  br i1 %712, label %731, label %698
713:
  %714 = icmp eq i64 %699, 0
  br i1 %714, label %654, label %172
715:
  %716 = phi i64 [ 0, %695 ], [ %700, %698 ]
  %717 = phi i64 [ 0, %695 ], [ %699, %698 ]
  %718 = phi i64 [ 0, %695 ], [ %719, %698 ]
  %719 = add nuw nsw i64 %718, 1
  %720 = shl i64 %718, 3
  %721 = load i64, ptr %697, align 8
  %722 = add i64 %721, %720
  %723 = inttoptr i64 %722 to ptr
  %724 = load i64, ptr %723, align 8
  %725 = add i64 %722, 8
  %726 = inttoptr i64 %725 to ptr
  %727 = load i64, ptr %726, align 8
  %728 = sub i64 %727, %724
  %729 = tail call i64 @llvm.smax.i64(i64 %728, i64 0)
  %730 = icmp slt i64 %728, 1
  br i1 %730, label %698, label %731
731:
  %732 = phi i64 [ %709, %702 ], [ %716, %715 ]
  %733 = phi i64 [ %711, %702 ], [ %717, %715 ]
  %734 = phi i64 [ %704, %702 ], [ %724, %715 ]
  %735 = phi i64 [ %703, %702 ], [ %729, %715 ]
  %736 = shl i64 %734, 3
  %737 = add i64 %736, %167
  %738 = inttoptr i64 %737 to ptr
  %739 = load i64, ptr %738, align 8
  br label %740
740:
  %741 = phi i64 [ 0, %731 ], [ %752, %740 ]
  %742 = phi i64 [ %729, %731 ], [ %744, %740 ]
  %743 = phi i64 [ %724, %731 ], [ %745, %740 ]
  %744 = add nsw i64 %742, -1
  %745 = add i64 %743, 1
  %746 = shl i64 %743, 3
  %747 = add i64 %746, %167
  %748 = inttoptr i64 %747 to ptr
  %749 = load i64, ptr %748, align 8
  %750 = icmp ult i64 %749, %739
  %751 = zext i1 %750 to i64
  %752 = add nuw nsw i64 %741, %751
  %753 = icmp sgt i64 %742, 1
  br i1 %753, label %740, label %702
754:
  %755 = phi i64 [ %756, %754 ], [ 0, %598 ]
  %756 = add nuw nsw i64 %755, 1
  %757 = shl i64 %755, 3
  %758 = add i64 %603, %757
  %759 = inttoptr i64 %758 to ptr
  %760 = load i64, ptr %759, align 8
  %761 = add i64 %757, %606
  %762 = inttoptr i64 %761 to ptr
  store i64 %760, ptr %762, align 8
  %763 = icmp eq i64 %55, %756
  br i1 %763, label %764, label %754
764:
  %765 = add i64 %2, 112
  %766 = inttoptr i64 %765 to ptr
  %767 = load i64, ptr %766, align 8
  %768 = shl nsw i64 %16, 3
  %769 = add nsw i64 %767, %768
  %770 = icmp slt i64 %16, 1
  br i1 %770, label %781, label %771
771:
  %772 = phi i64 [ %773, %771 ], [ 0, %764 ]
  %773 = add nuw nsw i64 %772, 1
  %774 = shl i64 %772, 3
  %775 = add i64 %769, %774
  %776 = inttoptr i64 %775 to ptr
  %777 = load i64, ptr %776, align 8
  %778 = add i64 %774, %1
  %779 = inttoptr i64 %778 to ptr
  store i64 %777, ptr %779, align 8
  %780 = icmp eq i64 %16, %773
  br i1 %780, label %781, label %771
781:
  ret i64 0
}
declare i64 @llvm.smax.i64(i64, i64)
declare i64 @llvm.smin.i64(i64, i64)
