; made from c8cb1232554e536a7ea959ffffec7c575f22a59933338ec55d438bb62bfa567c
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
  call fastcc void @5(ptr %6, i64 %1, i64 %3, i64 0)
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
  call fastcc void @5(ptr %7, i64 %1, i64 %3, i64 1)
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
define internal fastcc void @4(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5) nounwind {
  %7 = alloca i64, align 8
  %8 = add i64 %1, 16
  %9 = inttoptr i64 %8 to ptr
  %10 = load i64, ptr %9, align 8
  %11 = add i64 %1, 72
  %12 = inttoptr i64 %11 to ptr
  %13 = load i64, ptr %12, align 8
  %14 = icmp slt i64 %5, %10
  br i1 %14, label %15, label %34
15:
  %16 = icmp slt i64 %10, 1
  %17 = add i64 %1, 24
  %18 = inttoptr i64 %17 to ptr
  br label %19
19:
  %20 = phi i64 [ %30, %29 ], [ %5, %15 ]
  br i1 %16, label %21, label %35
21:
  %22 = load i64, ptr %18, align 8
  %23 = inttoptr i64 %22 to ptr
  %24 = tail call i64 %23(i64 %2, i64 %3, i64 %13)
  br label %29
25:
  %26 = load i64, ptr %18, align 8
  %27 = inttoptr i64 %26 to ptr
  %28 = tail call i64 %27(i64 %2, i64 %3, i64 %13)
  br label %42
29:
  store i64 0, ptr %7, align 8
  call fastcc void @0(ptr %7, i64 %1, i64 %3, i64 %4)
  %30 = load i64, ptr %7, align 8
  %31 = icmp sgt i64 %30, %20
  %32 = icmp slt i64 %30, %10
  %33 = and i1 %31, %32
  br i1 %33, label %19, label %34
34:
  store ptr null, ptr %0, align 8
  ret void
35:
  %36 = phi i64 [ %37, %35 ], [ 0, %19 ]
  %37 = add nuw nsw i64 %36, 1
  %38 = shl i64 %36, 3
  %39 = add i64 %38, %13
  %40 = inttoptr i64 %39 to ptr
  store i64 0, ptr %40, align 8
  %41 = icmp eq i64 %10, %37
  br i1 %41, label %25, label %35
42:
  %43 = phi i64 [ %44, %42 ], [ 0, %25 ]
  %44 = add nuw nsw i64 %43, 1
  %45 = shl i64 %43, 3
  %46 = add i64 %45, %3
  %47 = inttoptr i64 %46 to ptr
  %48 = load i64, ptr %47, align 8
  %49 = add i64 %48, -7046029254386353131
  %50 = lshr i64 %49, 32
  %51 = xor i64 %50, %49
  %52 = mul i64 %51, -2960836687051489901
  %53 = lshr i64 %52, 32
  %54 = xor i64 %53, %52
  %55 = mul i64 %54, -2960836687051489901
  %56 = lshr i64 %55, 32
  %57 = add i64 %45, %13
  %58 = inttoptr i64 %57 to ptr
  %59 = load i64, ptr %58, align 8
  %60 = xor i64 %59, %56
  %61 = xor i64 %60, %55
  %62 = lshr i64 %61, 32
  %63 = xor i64 %62, %61
  %64 = mul i64 %63, -2960836687051489901
  %65 = lshr i64 %64, 32
  %66 = xor i64 %65, %64
  %67 = mul i64 %66, -2960836687051489901
  %68 = lshr i64 %67, 32
  %69 = xor i64 %68, %67
  store i64 %69, ptr %47, align 8
  %70 = icmp eq i64 %10, %44
  br i1 %70, label %29, label %42
}
define internal fastcc void @5(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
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
  %4 = alloca i8, align 1
  %5 = alloca i8, align 1
  %6 = alloca i64, align 8
  %7 = alloca ptr, align 8
  %8 = alloca ptr, align 8
  %9 = alloca i8, align 1
  %10 = alloca i64, align 8
  %11 = alloca i8, align 1
  %12 = alloca i64, align 8
  %13 = alloca i64, align 8
  store i64 0, ptr %13, align 8
  %14 = inttoptr i64 %2 to ptr
  %15 = load i64, ptr %14, align 8
  %16 = add i64 %2, 96
  %17 = inttoptr i64 %16 to ptr
  %18 = load i64, ptr %17, align 8
  %19 = add i64 %2, 48
  %20 = inttoptr i64 %19 to ptr
  %21 = load i64, ptr %20, align 8
  %22 = icmp eq i64 %21, 0
  br i1 %22, label %33, label %23
23:
  %24 = add i64 %2, 184
  %25 = inttoptr i64 %24 to ptr
  %26 = load i64, ptr %25, align 8
  %27 = add i64 %2, 56
  %28 = inttoptr i64 %27 to ptr
  %29 = load i64, ptr %28, align 8
  %30 = inttoptr i64 %21 to ptr
  %31 = tail call i64 %30(i64 %0, i64 %26, i64 %29)
  %32 = load i64, ptr %25, align 8
  br label %33
33:
  %34 = phi i64 [ %32, %23 ], [ %0, %3 ]
  %35 = add i64 %2, 8
  %36 = inttoptr i64 %35 to ptr
  %37 = load i64, ptr %36, align 8
  %38 = icmp eq i64 %37, 0
  br i1 %38, label %39, label %51
39:
  %40 = icmp slt i64 %15, 1
  br i1 %40, label %540, label %41
41:
  %42 = phi i64 [ %43, %41 ], [ 0, %39 ]
  %43 = add nuw nsw i64 %42, 1
  %44 = shl i64 %42, 3
  %45 = add i64 %44, %34
  %46 = inttoptr i64 %45 to ptr
  %47 = load i64, ptr %46, align 8
  %48 = add i64 %44, %1
  %49 = inttoptr i64 %48 to ptr
  store i64 %47, ptr %49, align 8
  %50 = icmp eq i64 %15, %43
  br i1 %50, label %540, label %41
51:
  %52 = add i64 %2, 40
  %53 = inttoptr i64 %52 to ptr
  %54 = load i64, ptr %53, align 8
  %55 = icmp eq i64 %54, 0
  br i1 %55, label %124, label %56
56:
  %57 = add i64 %2, 16
  %58 = inttoptr i64 %57 to ptr
  %59 = load i64, ptr %58, align 8
  %60 = icmp slt i64 %59, 1
  %61 = add i64 %2, 136
  %62 = inttoptr i64 %61 to ptr
  br i1 %60, label %65, label %512
63:
  %64 = load i64, ptr %53, align 8
  br label %65
65:
  %66 = phi i64 [ %64, %63 ], [ %54, %56 ]
  %67 = add i64 %2, 128
  %68 = inttoptr i64 %67 to ptr
  %69 = load i64, ptr %68, align 8
  %70 = inttoptr i64 %66 to ptr
  %71 = tail call i64 %70(i64 %34, i64 %69)
  %72 = load i64, ptr %68, align 8
  %73 = load i64, ptr %62, align 8
  call fastcc void @0(ptr %13, i64 %2, i64 %72, i64 %73)
  %74 = load i64, ptr %62, align 8
  %75 = load i64, ptr %36, align 8
  %76 = icmp slt i64 %75, 1
  br i1 %76, label %77, label %80
77:
  %78 = add i64 %2, 80
  %79 = inttoptr i64 %78 to ptr
  br label %115
80:
  %81 = add i64 %2, 64
  %82 = inttoptr i64 %81 to ptr
  %83 = add i64 %2, 80
  %84 = inttoptr i64 %83 to ptr
  br label %87
85:
  %86 = icmp eq i64 %89, %75
  br i1 %86, label %115, label %87
87:
  %88 = phi i64 [ 0, %80 ], [ %89, %85 ]
  %89 = add nuw nsw i64 %88, 1
  %90 = shl i64 %88, 3
  %91 = load i64, ptr %82, align 8
  %92 = add i64 %91, %90
  %93 = inttoptr i64 %92 to ptr
  %94 = load i64, ptr %93, align 8
  %95 = add i64 %92, 8
  %96 = inttoptr i64 %95 to ptr
  %97 = load i64, ptr %96, align 8
  %98 = sub i64 %97, %94
  %99 = icmp slt i64 %98, 1
  br i1 %99, label %85, label %100
100:
  %101 = phi i64 [ %103, %100 ], [ %98, %87 ]
  %102 = phi i64 [ %104, %100 ], [ %94, %87 ]
  %103 = add nsw i64 %101, -1
  %104 = add i64 %102, 1
  %105 = load i64, ptr %84, align 8
  %106 = shl i64 %102, 3
  %107 = add i64 %106, %74
  %108 = inttoptr i64 %107 to ptr
  %109 = load i64, ptr %108, align 8
  %110 = sub nsw i64 %102, %94
  %111 = shl i64 %109, 3
  %112 = add i64 %111, %105
  %113 = inttoptr i64 %112 to ptr
  store i64 %110, ptr %113, align 8
  %114 = icmp samesign ugt i64 %101, 1
  br i1 %114, label %100, label %85
115:
  %116 = phi ptr [ %79, %77 ], [ %84, %85 ]
  %117 = add i64 %2, 32
  %118 = inttoptr i64 %117 to ptr
  %119 = load i64, ptr %118, align 8
  %120 = load i64, ptr %116, align 8
  %121 = inttoptr i64 %119 to ptr
  %122 = tail call i64 %121(i64 %34, i64 %120, i64 %18)
  %123 = icmp slt i64 %15, 1
  br i1 %123, label %540, label %520
124:
  store i8 0, ptr %9, align 1
  store i64 0, ptr %10, align 8
  store i8 0, ptr %11, align 1
  store i64 0, ptr %12, align 8
  %125 = add i64 %2, 136
  %126 = inttoptr i64 %125 to ptr
  %127 = load i64, ptr %126, align 8
  %128 = icmp slt i64 %37, 1
  br i1 %128, label %129, label %132
129:
  %130 = add i64 %2, 128
  %131 = inttoptr i64 %130 to ptr
  br label %174
132:
  %133 = add i64 %2, 64
  %134 = inttoptr i64 %133 to ptr
  %135 = add i64 %2, 128
  %136 = inttoptr i64 %135 to ptr
  br label %139
137:
  %138 = icmp eq i64 %141, %37
  br i1 %138, label %174, label %139
139:
  %140 = phi i64 [ 0, %132 ], [ %141, %137 ]
  %141 = add nuw nsw i64 %140, 1
  %142 = load i64, ptr %134, align 8
  %143 = shl i64 %140, 3
  %144 = add i64 %142, %143
  %145 = inttoptr i64 %144 to ptr
  %146 = load i64, ptr %145, align 8
  %147 = shl i64 %141, 3
  %148 = add i64 %147, %142
  %149 = inttoptr i64 %148 to ptr
  %150 = load i64, ptr %149, align 8
  %151 = sub i64 %150, %146
  %152 = icmp slt i64 %151, 1
  br i1 %152, label %137, label %153
153:
  %154 = lshr i64 %141, 32
  %155 = xor i64 %154, %141
  %156 = mul i64 %155, -2960836687051489901
  %157 = lshr i64 %156, 32
  %158 = xor i64 %157, %156
  %159 = mul i64 %158, -2960836687051489901
  %160 = lshr i64 %159, 32
  %161 = xor i64 %160, %159
  br label %162
162:
  %163 = phi i64 [ %151, %153 ], [ %165, %162 ]
  %164 = phi i64 [ %146, %153 ], [ %166, %162 ]
  %165 = add nsw i64 %163, -1
  %166 = add i64 %164, 1
  %167 = load i64, ptr %136, align 8
  %168 = shl i64 %164, 3
  %169 = add i64 %167, %168
  %170 = inttoptr i64 %169 to ptr
  store i64 %161, ptr %170, align 8
  %171 = add i64 %168, %127
  %172 = inttoptr i64 %171 to ptr
  store i64 %164, ptr %172, align 8
  %173 = icmp samesign ugt i64 %163, 1
  br i1 %173, label %162, label %137
174:
  %175 = phi ptr [ %131, %129 ], [ %136, %137 ]
  %176 = load i64, ptr %175, align 8
  call fastcc void @4(ptr %8, i64 %2, i64 %34, i64 %176, i64 %127, i64 0)
  %177 = add i64 %2, 104
  %178 = inttoptr i64 %177 to ptr
  %179 = load i64, ptr %178, align 8
  %180 = load i64, ptr %126, align 8
  %181 = load i64, ptr %36, align 8
  %182 = icmp slt i64 %181, 1
  br i1 %182, label %352, label %183
183:
  %184 = add i64 %2, 64
  %185 = inttoptr i64 %184 to ptr
  %186 = add i64 %2, 80
  %187 = inttoptr i64 %186 to ptr
  br label %276
188:
  %189 = icmp eq i64 %278, %181
  br i1 %189, label %190, label %276
190:
  %191 = load i64, ptr %36, align 8
  %192 = icmp slt i64 %191, 1
  br i1 %192, label %352, label %193
193:
  %194 = add i64 %2, 128
  %195 = inttoptr i64 %194 to ptr
  %196 = add i64 %2, 32
  %197 = inttoptr i64 %196 to ptr
  br label %304
198:
  %199 = phi i64 [ %319, %272 ], [ %311, %316 ]
  %200 = load i64, ptr %195, align 8
  %201 = load i64, ptr %126, align 8
  %202 = shl i64 %199, 3
  %203 = add i64 %201, %202
  %204 = inttoptr i64 %203 to ptr
  %205 = load i64, ptr %204, align 8
  %206 = shl i64 %205, 3
  %207 = add i64 %206, %200
  %208 = inttoptr i64 %207 to ptr
  %209 = load i64, ptr %208, align 8
  %210 = add nsw i64 %199, 1
  %211 = icmp slt i64 %210, %314
  br i1 %211, label %212, label %318
212:
  %213 = shl i64 %210, 3
  %214 = add i64 %201, %213
  %215 = inttoptr i64 %214 to ptr
  %216 = load i64, ptr %215, align 8
  %217 = shl i64 %216, 3
  %218 = add i64 %217, %200
  %219 = inttoptr i64 %218 to ptr
  %220 = load i64, ptr %219, align 8
  %221 = icmp eq i64 %220, %209
  br i1 %221, label %222, label %318
222:
  %223 = phi i64 [ %226, %225 ], [ %210, %212 ]
  %224 = icmp eq i64 %223, %317
  br i1 %224, label %318, label %225
225:
  %226 = add nsw i64 %223, 1
  %227 = shl i64 %226, 3
  %228 = add i64 %227, %201
  %229 = inttoptr i64 %228 to ptr
  %230 = load i64, ptr %229, align 8
  %231 = shl i64 %230, 3
  %232 = add i64 %231, %200
  %233 = inttoptr i64 %232 to ptr
  %234 = load i64, ptr %233, align 8
  %235 = icmp eq i64 %234, %209
  br i1 %235, label %222, label %318
236:
  %237 = load i64, ptr %187, align 8
  %238 = add i64 %237, %347
  %239 = inttoptr i64 %238 to ptr
  store i64 %337, ptr %239, align 8
  %240 = sub nsw i64 %346, %311
  %241 = add i64 %237, %331
  %242 = inttoptr i64 %241 to ptr
  store i64 %240, ptr %242, align 8
  %243 = load i64, ptr %197, align 8
  %244 = load i64, ptr %17, align 8
  %245 = inttoptr i64 %243 to ptr
  %246 = tail call i64 %245(i64 %34, i64 %237, i64 %244)
  store i64 %240, ptr %239, align 8
  store i64 %337, ptr %242, align 8
  %247 = load i64, ptr %17, align 8
  %248 = load i64, ptr %14, align 8
  %249 = tail call i64 @llvm.smax.i64(i64 %248, i64 0)
  br label %250
250:
  %251 = phi i64 [ 0, %236 ], [ %256, %254 ]
  %252 = phi i64 [ %249, %236 ], [ %255, %254 ]
  %253 = icmp eq i64 %251, %249
  br i1 %253, label %267, label %254
254:
  %255 = add nsw i64 %252, -1
  %256 = add nuw i64 %251, 1
  %257 = shl i64 %251, 3
  %258 = add i64 %257, %34
  %259 = inttoptr i64 %258 to ptr
  %260 = load i64, ptr %259, align 8
  %261 = add i64 %257, %247
  %262 = inttoptr i64 %261 to ptr
  %263 = load i64, ptr %262, align 8
  %264 = icmp eq i64 %260, %263
  br i1 %264, label %250, label %265
265:
  %266 = icmp sgt i64 %252, 0
  br i1 %266, label %268, label %267
267:
  store i64 %346, ptr %333, align 8
  br label %270
268:
  %269 = icmp sgt i64 %339, 1
  br i1 %269, label %338, label %270
270:
  %271 = icmp sgt i64 %323, 1
  br i1 %271, label %322, label %272
272:
  %273 = icmp slt i64 %319, %314
  br i1 %273, label %198, label %274
274:
  %275 = icmp eq i64 %306, %191
  br i1 %275, label %352, label %304
276:
  %277 = phi i64 [ 0, %183 ], [ %278, %188 ]
  %278 = add nuw nsw i64 %277, 1
  %279 = shl i64 %277, 3
  %280 = load i64, ptr %185, align 8
  %281 = add i64 %280, %279
  %282 = inttoptr i64 %281 to ptr
  %283 = load i64, ptr %282, align 8
  %284 = add i64 %281, 8
  %285 = inttoptr i64 %284 to ptr
  %286 = load i64, ptr %285, align 8
  %287 = sub i64 %286, %283
  %288 = icmp slt i64 %287, 1
  br i1 %288, label %188, label %289
289:
  %290 = phi i64 [ %292, %289 ], [ %287, %276 ]
  %291 = phi i64 [ %293, %289 ], [ %283, %276 ]
  %292 = add nsw i64 %290, -1
  %293 = add i64 %291, 1
  %294 = load i64, ptr %187, align 8
  %295 = load i64, ptr %185, align 8
  %296 = add i64 %295, %279
  %297 = inttoptr i64 %296 to ptr
  %298 = load i64, ptr %297, align 8
  %299 = sub nsw i64 %291, %298
  %300 = shl i64 %291, 3
  %301 = add i64 %294, %300
  %302 = inttoptr i64 %301 to ptr
  store i64 %299, ptr %302, align 8
  %303 = icmp samesign ugt i64 %290, 1
  br i1 %303, label %289, label %188
304:
  %305 = phi i64 [ 0, %193 ], [ %306, %274 ]
  %306 = add nuw nsw i64 %305, 1
  %307 = shl i64 %305, 3
  %308 = load i64, ptr %185, align 8
  %309 = add i64 %308, %307
  %310 = inttoptr i64 %309 to ptr
  %311 = load i64, ptr %310, align 8
  %312 = add i64 %309, 8
  %313 = inttoptr i64 %312 to ptr
  %314 = load i64, ptr %313, align 8
  %315 = icmp slt i64 %311, %314
  br i1 %315, label %316, label %274
316:
  %317 = add nsw i64 %314, -1
  br label %198
318:
  %319 = phi i64 [ %210, %212 ], [ %210, %198 ], [ %226, %225 ], [ %314, %222 ]
  %320 = sub i64 %319, %199
  %321 = icmp slt i64 %320, 1
  br i1 %321, label %272, label %322
322:
  %323 = phi i64 [ %325, %270 ], [ %320, %318 ]
  %324 = phi i64 [ %326, %270 ], [ %199, %318 ]
  %325 = add nsw i64 %323, -1
  %326 = add i64 %324, 1
  %327 = shl i64 %324, 3
  %328 = add i64 %327, %180
  %329 = inttoptr i64 %328 to ptr
  %330 = load i64, ptr %329, align 8
  %331 = shl i64 %330, 3
  %332 = add i64 %331, %179
  %333 = inttoptr i64 %332 to ptr
  store i64 %330, ptr %333, align 8
  %334 = sub i64 %324, %199
  %335 = icmp eq i64 %334, 0
  br i1 %335, label %270, label %336
336:
  %337 = sub nsw i64 %330, %311
  br label %338
338:
  %339 = phi i64 [ %334, %336 ], [ %341, %268 ]
  %340 = phi i64 [ %199, %336 ], [ %342, %268 ]
  %341 = add nsw i64 %339, -1
  %342 = add i64 %340, 1
  %343 = shl i64 %340, 3
  %344 = add i64 %343, %180
  %345 = inttoptr i64 %344 to ptr
  %346 = load i64, ptr %345, align 8
  %347 = shl i64 %346, 3
  %348 = add i64 %347, %179
  %349 = inttoptr i64 %348 to ptr
  %350 = load i64, ptr %349, align 8
  %351 = icmp eq i64 %350, %346
  br i1 %351, label %236, label %268
352:
  %353 = load i64, ptr %178, align 8
  %354 = add i64 %2, 144
  %355 = inttoptr i64 %354 to ptr
  %356 = load i64, ptr %355, align 8
  %357 = add i64 %2, 16
  %358 = inttoptr i64 %357 to ptr
  %359 = load i64, ptr %358, align 8
  %360 = icmp slt i64 %359, 1
  br i1 %360, label %493, label %483
361:
  call fastcc void @1(ptr %10, i64 %2, i64 %34, i64 0, i64 0)
  br label %505
362:
  %363 = phi i64 [ %480, %479 ], [ 0, %496 ]
  %364 = phi i64 [ %481, %479 ], [ 0, %496 ]
  %365 = load i64, ptr %358, align 8
  %366 = load i64, ptr %498, align 8
  %367 = shl i64 %364, 3
  %368 = add i64 %366, %367
  %369 = inttoptr i64 %368 to ptr
  %370 = load i64, ptr %369, align 8
  %371 = load i64, ptr %500, align 8
  %372 = add i64 %371, %367
  %373 = inttoptr i64 %372 to ptr
  %374 = load i64, ptr %373, align 8
  %375 = icmp slt i64 %370, %374
  br i1 %375, label %376, label %388
376:
  store i8 0, ptr %4, align 1
  call fastcc void @3(ptr %4, i64 %2, i64 %364, i64 %370)
  %377 = load i8, ptr %4, align 1
  %378 = icmp eq i8 %377, 0
  br i1 %378, label %388, label %379
379:
  %380 = add nsw i64 %374, -1
  br label %381
381:
  %382 = phi i64 [ %385, %384 ], [ %370, %379 ]
  %383 = icmp eq i64 %382, %380
  br i1 %383, label %388, label %384
384:
  %385 = add nsw i64 %382, 1
  store i8 0, ptr %5, align 1
  call fastcc void @3(ptr %5, i64 %2, i64 %364, i64 %385)
  %386 = load i8, ptr %5, align 1
  %387 = icmp eq i8 %386, 0
  br i1 %387, label %388, label %381
388:
  %389 = phi i64 [ %370, %376 ], [ %370, %362 ], [ %374, %381 ], [ %385, %384 ]
  %390 = add nsw i64 %389, 1
  store i64 %390, ptr %369, align 8
  %391 = load i64, ptr %500, align 8
  %392 = add i64 %391, %367
  %393 = inttoptr i64 %392 to ptr
  %394 = load i64, ptr %393, align 8
  %395 = icmp slt i64 %389, %394
  br i1 %395, label %396, label %446
396:
  %397 = load i64, ptr %502, align 8
  %398 = shl nsw i64 %365, 3
  %399 = mul nsw i64 %398, %364
  %400 = add nsw i64 %397, %399
  %401 = load i64, ptr %126, align 8
  %402 = add nsw i64 %401, %399
  %403 = add nsw i64 %400, %398
  %404 = icmp slt i64 %365, 1
  br i1 %404, label %405, label %408
405:
  %406 = add nsw i64 %402, %398
  %407 = add nuw nsw i64 %364, 1
  br label %448
408:
  %409 = phi i64 [ %410, %408 ], [ 0, %396 ]
  %410 = add nuw nsw i64 %409, 1
  %411 = shl i64 %409, 3
  %412 = add i64 %411, %400
  %413 = inttoptr i64 %412 to ptr
  %414 = load i64, ptr %413, align 8
  %415 = add i64 %411, %403
  %416 = inttoptr i64 %415 to ptr
  store i64 %414, ptr %416, align 8
  %417 = icmp eq i64 %365, %410
  br i1 %417, label %418, label %408
418:
  %419 = add nsw i64 %402, %398
  br label %420
420:
  %421 = phi i64 [ %422, %420 ], [ 0, %418 ]
  %422 = add nuw nsw i64 %421, 1
  %423 = shl i64 %421, 3
  %424 = add i64 %423, %402
  %425 = inttoptr i64 %424 to ptr
  %426 = load i64, ptr %425, align 8
  %427 = add i64 %423, %419
  %428 = inttoptr i64 %427 to ptr
  store i64 %426, ptr %428, align 8
  %429 = icmp eq i64 %365, %422
  br i1 %429, label %430, label %420
430:
  %431 = load i64, ptr %178, align 8
  %432 = load i64, ptr %355, align 8
  %433 = add nuw nsw i64 %364, 1
  %434 = mul nuw nsw i64 %398, %433
  %435 = add nsw i64 %432, %434
  br label %436
436:
  %437 = phi i64 [ %438, %436 ], [ 0, %430 ]
  %438 = add nuw nsw i64 %437, 1
  %439 = shl i64 %437, 3
  %440 = add i64 %439, %431
  %441 = inttoptr i64 %440 to ptr
  %442 = load i64, ptr %441, align 8
  %443 = add i64 %435, %439
  %444 = inttoptr i64 %443 to ptr
  store i64 %442, ptr %444, align 8
  %445 = icmp eq i64 %365, %438
  br i1 %445, label %448, label %436
446:
  %447 = add nsw i64 %364, -1
  br label %479
448:
  %449 = phi i64 [ %407, %405 ], [ %433, %436 ]
  %450 = phi i64 [ %406, %405 ], [ %419, %436 ]
  %451 = shl i64 %389, 3
  %452 = add i64 %402, %451
  %453 = inttoptr i64 %452 to ptr
  %454 = load i64, ptr %453, align 8
  %455 = load i64, ptr %504, align 8
  %456 = add i64 %455, %367
  %457 = inttoptr i64 %456 to ptr
  store i64 %454, ptr %457, align 8
  %458 = shl i64 %454, 3
  %459 = add i64 %458, %400
  %460 = inttoptr i64 %459 to ptr
  %461 = load i64, ptr %460, align 8
  %462 = xor i64 %461, -7046029254386353131
  %463 = lshr i64 %462, 32
  %464 = xor i64 %463, %462
  %465 = mul i64 %464, -2960836687051489901
  %466 = lshr i64 %465, 32
  %467 = xor i64 %466, %465
  %468 = mul i64 %467, -2960836687051489901
  %469 = lshr i64 %468, 32
  %470 = xor i64 %469, %468
  %471 = add i64 %458, %403
  %472 = inttoptr i64 %471 to ptr
  store i64 %470, ptr %472, align 8
  store i64 0, ptr %6, align 8
  call fastcc void @0(ptr %6, i64 %2, i64 %403, i64 %450)
  %473 = load i64, ptr %6, align 8
  call fastcc void @4(ptr %7, i64 %2, i64 %34, i64 %403, i64 %450, i64 %473)
  store i8 0, ptr %11, align 1
  call fastcc void @2(ptr %11, i64 %2, i64 %449)
  %474 = load i8, ptr %11, align 1
  %475 = icmp eq i8 %474, 0
  br i1 %475, label %476, label %479
476:
  store i64 0, ptr %12, align 8
  call fastcc void @1(ptr %12, i64 %2, i64 %34, i64 %449, i64 %363)
  %477 = load i64, ptr %12, align 8
  %478 = add nsw i64 %363, 1
  br label %479
479:
  %480 = phi i64 [ %363, %446 ], [ %478, %476 ], [ %363, %448 ]
  %481 = phi i64 [ %447, %446 ], [ %477, %476 ], [ %449, %448 ]
  %482 = icmp sgt i64 %481, -1
  br i1 %482, label %362, label %505
483:
  %484 = phi i64 [ %485, %483 ], [ 0, %352 ]
  %485 = add nuw nsw i64 %484, 1
  %486 = shl i64 %484, 3
  %487 = add i64 %486, %353
  %488 = inttoptr i64 %487 to ptr
  %489 = load i64, ptr %488, align 8
  %490 = add i64 %486, %356
  %491 = inttoptr i64 %490 to ptr
  store i64 %489, ptr %491, align 8
  %492 = icmp eq i64 %359, %485
  br i1 %492, label %493, label %483
493:
  store i8 0, ptr %9, align 1
  call fastcc void @2(ptr %9, i64 %2, i64 0)
  %494 = load i8, ptr %9, align 1
  %495 = icmp eq i8 %494, 0
  br i1 %495, label %361, label %496
496:
  %497 = add i64 %2, 176
  %498 = inttoptr i64 %497 to ptr
  %499 = add i64 %2, 168
  %500 = inttoptr i64 %499 to ptr
  %501 = add i64 %2, 128
  %502 = inttoptr i64 %501 to ptr
  %503 = add i64 %2, 152
  %504 = inttoptr i64 %503 to ptr
  br label %362
505:
  %506 = add i64 %2, 112
  %507 = inttoptr i64 %506 to ptr
  %508 = load i64, ptr %507, align 8
  %509 = shl nsw i64 %15, 3
  %510 = add nsw i64 %508, %509
  %511 = icmp slt i64 %15, 1
  br i1 %511, label %540, label %530
512:
  %513 = phi i64 [ %514, %512 ], [ 0, %56 ]
  %514 = add nuw nsw i64 %513, 1
  %515 = load i64, ptr %62, align 8
  %516 = shl i64 %513, 3
  %517 = add i64 %515, %516
  %518 = inttoptr i64 %517 to ptr
  store i64 %513, ptr %518, align 8
  %519 = icmp eq i64 %514, %59
  br i1 %519, label %63, label %512
520:
  %521 = phi i64 [ %522, %520 ], [ 0, %115 ]
  %522 = add nuw nsw i64 %521, 1
  %523 = shl i64 %521, 3
  %524 = add i64 %523, %18
  %525 = inttoptr i64 %524 to ptr
  %526 = load i64, ptr %525, align 8
  %527 = add i64 %523, %1
  %528 = inttoptr i64 %527 to ptr
  store i64 %526, ptr %528, align 8
  %529 = icmp eq i64 %15, %522
  br i1 %529, label %540, label %520
530:
  %531 = phi i64 [ %532, %530 ], [ 0, %505 ]
  %532 = add nuw nsw i64 %531, 1
  %533 = shl i64 %531, 3
  %534 = add i64 %510, %533
  %535 = inttoptr i64 %534 to ptr
  %536 = load i64, ptr %535, align 8
  %537 = add i64 %533, %1
  %538 = inttoptr i64 %537 to ptr
  store i64 %536, ptr %538, align 8
  %539 = icmp eq i64 %15, %532
  br i1 %539, label %540, label %530
540:
  ret i64 0
}
declare i64 @llvm.smax.i64(i64, i64)
declare i64 @llvm.smin.i64(i64, i64)
