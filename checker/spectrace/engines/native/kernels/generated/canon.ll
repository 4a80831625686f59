; made from 2753b3b393e0dcf14ef10f44889fe2616192c0ea040246b087fea603bb8016d2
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
  %20 = phi i64 [ %30, %32 ], [ %5, %15 ]
  br i1 %16, label %21, label %36
21:
  %22 = load i64, ptr %18, align 8
  %23 = inttoptr i64 %22 to ptr
  %24 = tail call i64 %23(i64 %2, i64 %3, i64 %13)
  br label %29
25:
  %26 = load i64, ptr %18, align 8
  %27 = inttoptr i64 %26 to ptr
  %28 = tail call i64 %27(i64 %2, i64 %3, i64 %13)
  br label %43
29:
  store i64 0, ptr %7, align 8
  call fastcc void @0(ptr %7, i64 %1, i64 %3, i64 %4)
  %30 = load i64, ptr %7, align 8
  %31 = icmp sgt i64 %30, %20
  br i1 %31, label %32, label %34
32:
  %33 = icmp slt i64 %30, %10
  br i1 %33, label %19, label %34
34:
  %35 = phi i64 [ %5, %6 ], [ %20, %29 ], [ %30, %32 ]
  store i64 %35, ptr %0, align 8
  ret void
36:
  %37 = phi i64 [ %38, %36 ], [ 0, %19 ]
  %38 = add nuw nsw i64 %37, 1
  %39 = shl i64 %37, 3
  %40 = add i64 %39, %13
  %41 = inttoptr i64 %40 to ptr
  store i64 0, ptr %41, align 8
  %42 = icmp eq i64 %10, %38
  br i1 %42, label %25, label %36
43:
  %44 = phi i64 [ %45, %43 ], [ 0, %25 ]
  %45 = add nuw nsw i64 %44, 1
  %46 = shl i64 %44, 3
  %47 = add i64 %46, %3
  %48 = inttoptr i64 %47 to ptr
  %49 = load i64, ptr %48, align 8
  %50 = mul i64 %49, -7046029254386353131
  %51 = add i64 %46, %13
  %52 = inttoptr i64 %51 to ptr
  %53 = load i64, ptr %52, align 8
  %54 = add i64 %50, %53
  %55 = lshr i64 %54, 32
  %56 = xor i64 %55, %54
  %57 = mul i64 %56, -2960836687051489901
  %58 = lshr i64 %57, 32
  %59 = xor i64 %58, %57
  %60 = mul i64 %59, -2960836687051489901
  %61 = lshr i64 %60, 32
  %62 = xor i64 %61, %60
  store i64 %62, ptr %48, align 8
  %63 = icmp eq i64 %10, %45
  br i1 %63, label %29, label %43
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
  %7 = alloca i64, align 8
  %8 = alloca i8, align 1
  %9 = alloca i64, align 8
  %10 = alloca i8, align 1
  %11 = alloca i64, align 8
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
  br i1 %40, label %566, label %41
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
  br i1 %50, label %566, label %41
51:
  %52 = add i64 %2, 16
  %53 = inttoptr i64 %52 to ptr
  %54 = load i64, ptr %53, align 8
  %55 = add i64 %2, 40
  %56 = inttoptr i64 %55 to ptr
  %57 = load i64, ptr %56, align 8
  %58 = icmp eq i64 %57, 0
  %59 = add i64 %2, 136
  %60 = inttoptr i64 %59 to ptr
  br i1 %58, label %74, label %61
61:
  %62 = icmp slt i64 %54, 1
  br i1 %62, label %65, label %531
63:
  %64 = load i64, ptr %56, align 8
  br label %65
65:
  %66 = phi i64 [ %64, %63 ], [ %57, %61 ]
  %67 = add i64 %2, 128
  %68 = inttoptr i64 %67 to ptr
  %69 = load i64, ptr %68, align 8
  %70 = inttoptr i64 %66 to ptr
  %71 = tail call i64 %70(i64 %34, i64 %69)
  %72 = load i64, ptr %68, align 8
  %73 = load i64, ptr %60, align 8
  call fastcc void @0(ptr %13, i64 %2, i64 %72, i64 %73)
  br label %464
74:
  %75 = load i64, ptr %60, align 8
  %76 = icmp slt i64 %37, 1
  br i1 %76, label %77, label %80
77:
  %78 = add i64 %2, 128
  %79 = inttoptr i64 %78 to ptr
  br label %122
80:
  %81 = add i64 %2, 64
  %82 = inttoptr i64 %81 to ptr
  %83 = add i64 %2, 128
  %84 = inttoptr i64 %83 to ptr
  br label %87
85:
  %86 = icmp eq i64 %89, %37
  br i1 %86, label %122, label %87
87:
  %88 = phi i64 [ 0, %80 ], [ %89, %85 ]
  %89 = add nuw nsw i64 %88, 1
  %90 = load i64, ptr %82, align 8
  %91 = shl i64 %88, 3
  %92 = add i64 %90, %91
  %93 = inttoptr i64 %92 to ptr
  %94 = load i64, ptr %93, align 8
  %95 = shl i64 %89, 3
  %96 = add i64 %95, %90
  %97 = inttoptr i64 %96 to ptr
  %98 = load i64, ptr %97, align 8
  %99 = sub i64 %98, %94
  %100 = icmp slt i64 %99, 1
  br i1 %100, label %85, label %101
101:
  %102 = lshr i64 %89, 32
  %103 = xor i64 %102, %89
  %104 = mul i64 %103, -2960836687051489901
  %105 = lshr i64 %104, 32
  %106 = xor i64 %105, %104
  %107 = mul i64 %106, -2960836687051489901
  %108 = lshr i64 %107, 32
  %109 = xor i64 %108, %107
  br label %110
110:
  %111 = phi i64 [ %99, %101 ], [ %113, %110 ]
  %112 = phi i64 [ %94, %101 ], [ %114, %110 ]
  %113 = add nsw i64 %111, -1
  %114 = add i64 %112, 1
  %115 = load i64, ptr %84, align 8
  %116 = shl i64 %112, 3
  %117 = add i64 %115, %116
  %118 = inttoptr i64 %117 to ptr
  store i64 %109, ptr %118, align 8
  %119 = add i64 %116, %75
  %120 = inttoptr i64 %119 to ptr
  store i64 %112, ptr %120, align 8
  %121 = icmp samesign ugt i64 %111, 1
  br i1 %121, label %110, label %85
122:
  %123 = phi ptr [ %79, %77 ], [ %84, %85 ]
  %124 = load i64, ptr %123, align 8
  store i64 0, ptr %12, align 8
  call fastcc void @4(ptr %12, i64 %2, i64 %34, i64 %124, i64 %75, i64 0)
  %125 = load i64, ptr %12, align 8
  %126 = icmp slt i64 %125, %54
  br i1 %126, label %127, label %464
127:
  store i8 0, ptr %10, align 1
  store i64 0, ptr %11, align 8
  %128 = add i64 %2, 104
  %129 = inttoptr i64 %128 to ptr
  %130 = load i64, ptr %129, align 8
  %131 = load i64, ptr %60, align 8
  %132 = load i64, ptr %36, align 8
  %133 = icmp slt i64 %132, 1
  br i1 %133, label %303, label %134
134:
  %135 = add i64 %2, 64
  %136 = inttoptr i64 %135 to ptr
  %137 = add i64 %2, 80
  %138 = inttoptr i64 %137 to ptr
  br label %227
139:
  %140 = icmp eq i64 %229, %132
  br i1 %140, label %141, label %227
141:
  %142 = load i64, ptr %36, align 8
  %143 = icmp slt i64 %142, 1
  br i1 %143, label %303, label %144
144:
  %145 = add i64 %2, 128
  %146 = inttoptr i64 %145 to ptr
  %147 = add i64 %2, 32
  %148 = inttoptr i64 %147 to ptr
  br label %255
149:
  %150 = phi i64 [ %270, %223 ], [ %262, %267 ]
  %151 = load i64, ptr %146, align 8
  %152 = load i64, ptr %60, align 8
  %153 = shl i64 %150, 3
  %154 = add i64 %152, %153
  %155 = inttoptr i64 %154 to ptr
  %156 = load i64, ptr %155, align 8
  %157 = shl i64 %156, 3
  %158 = add i64 %157, %151
  %159 = inttoptr i64 %158 to ptr
  %160 = load i64, ptr %159, align 8
  %161 = add nsw i64 %150, 1
  %162 = icmp slt i64 %161, %265
  br i1 %162, label %163, label %269
163:
  %164 = shl i64 %161, 3
  %165 = add i64 %152, %164
  %166 = inttoptr i64 %165 to ptr
  %167 = load i64, ptr %166, align 8
  %168 = shl i64 %167, 3
  %169 = add i64 %168, %151
  %170 = inttoptr i64 %169 to ptr
  %171 = load i64, ptr %170, align 8
  %172 = icmp eq i64 %171, %160
  br i1 %172, label %173, label %269
173:
  %174 = phi i64 [ %177, %176 ], [ %161, %163 ]
  %175 = icmp eq i64 %174, %268
  br i1 %175, label %269, label %176
176:
  %177 = add nsw i64 %174, 1
  %178 = shl i64 %177, 3
  %179 = add i64 %178, %152
  %180 = inttoptr i64 %179 to ptr
  %181 = load i64, ptr %180, align 8
  %182 = shl i64 %181, 3
  %183 = add i64 %182, %151
  %184 = inttoptr i64 %183 to ptr
  %185 = load i64, ptr %184, align 8
  %186 = icmp eq i64 %185, %160
  br i1 %186, label %173, label %269
187:
  %188 = load i64, ptr %138, align 8
  %189 = add i64 %188, %298
  %190 = inttoptr i64 %189 to ptr
  store i64 %288, ptr %190, align 8
  %191 = sub nsw i64 %297, %262
  %192 = add i64 %188, %282
  %193 = inttoptr i64 %192 to ptr
  store i64 %191, ptr %193, align 8
  %194 = load i64, ptr %148, align 8
  %195 = load i64, ptr %17, align 8
  %196 = inttoptr i64 %194 to ptr
  %197 = tail call i64 %196(i64 %34, i64 %188, i64 %195)
  store i64 %191, ptr %190, align 8
  store i64 %288, ptr %193, align 8
  %198 = load i64, ptr %17, align 8
  %199 = load i64, ptr %14, align 8
  %200 = tail call i64 @llvm.smax.i64(i64 %199, i64 0)
  br label %201
201:
  %202 = phi i64 [ 0, %187 ], [ %207, %205 ]
  %203 = phi i64 [ %200, %187 ], [ %206, %205 ]
  %204 = icmp eq i64 %202, %200
  br i1 %204, label %218, label %205
205:
  %206 = add nsw i64 %203, -1
  %207 = add nuw i64 %202, 1
  %208 = shl i64 %202, 3
  %209 = add i64 %208, %34
  %210 = inttoptr i64 %209 to ptr
  %211 = load i64, ptr %210, align 8
  %212 = add i64 %208, %198
  %213 = inttoptr i64 %212 to ptr
  %214 = load i64, ptr %213, align 8
  %215 = icmp eq i64 %211, %214
  br i1 %215, label %201, label %216
216:
  %217 = icmp sgt i64 %203, 0
  br i1 %217, label %219, label %218
218:
  store i64 %297, ptr %284, align 8
  br label %221
219:
  %220 = icmp sgt i64 %290, 1
  br i1 %220, label %289, label %221
221:
  %222 = icmp sgt i64 %274, 1
  br i1 %222, label %273, label %223
223:
  %224 = icmp slt i64 %270, %265
  br i1 %224, label %149, label %225
225:
  %226 = icmp eq i64 %257, %142
  br i1 %226, label %303, label %255
227:
  %228 = phi i64 [ 0, %134 ], [ %229, %139 ]
  %229 = add nuw nsw i64 %228, 1
  %230 = shl i64 %228, 3
  %231 = load i64, ptr %136, align 8
  %232 = add i64 %231, %230
  %233 = inttoptr i64 %232 to ptr
  %234 = load i64, ptr %233, align 8
  %235 = add i64 %232, 8
  %236 = inttoptr i64 %235 to ptr
  %237 = load i64, ptr %236, align 8
  %238 = sub i64 %237, %234
  %239 = icmp slt i64 %238, 1
  br i1 %239, label %139, label %240
240:
  %241 = phi i64 [ %243, %240 ], [ %238, %227 ]
  %242 = phi i64 [ %244, %240 ], [ %234, %227 ]
  %243 = add nsw i64 %241, -1
  %244 = add i64 %242, 1
  %245 = load i64, ptr %138, align 8
  %246 = load i64, ptr %136, align 8
  %247 = add i64 %246, %230
  %248 = inttoptr i64 %247 to ptr
  %249 = load i64, ptr %248, align 8
  %250 = sub nsw i64 %242, %249
  %251 = shl i64 %242, 3
  %252 = add i64 %245, %251
  %253 = inttoptr i64 %252 to ptr
  store i64 %250, ptr %253, align 8
  %254 = icmp samesign ugt i64 %241, 1
  br i1 %254, label %240, label %139
255:
  %256 = phi i64 [ 0, %144 ], [ %257, %225 ]
  %257 = add nuw nsw i64 %256, 1
  %258 = shl i64 %256, 3
  %259 = load i64, ptr %136, align 8
  %260 = add i64 %259, %258
  %261 = inttoptr i64 %260 to ptr
  %262 = load i64, ptr %261, align 8
  %263 = add i64 %260, 8
  %264 = inttoptr i64 %263 to ptr
  %265 = load i64, ptr %264, align 8
  %266 = icmp slt i64 %262, %265
  br i1 %266, label %267, label %225
267:
  %268 = add nsw i64 %265, -1
  br label %149
269:
  %270 = phi i64 [ %161, %163 ], [ %161, %149 ], [ %177, %176 ], [ %265, %173 ]
  %271 = sub i64 %270, %150
  %272 = icmp slt i64 %271, 1
  br i1 %272, label %223, label %273
273:
  %274 = phi i64 [ %276, %221 ], [ %271, %269 ]
  %275 = phi i64 [ %277, %221 ], [ %150, %269 ]
  %276 = add nsw i64 %274, -1
  %277 = add i64 %275, 1
  %278 = shl i64 %275, 3
  %279 = add i64 %278, %131
  %280 = inttoptr i64 %279 to ptr
  %281 = load i64, ptr %280, align 8
  %282 = shl i64 %281, 3
  %283 = add i64 %282, %130
  %284 = inttoptr i64 %283 to ptr
  store i64 %281, ptr %284, align 8
  %285 = sub i64 %275, %150
  %286 = icmp eq i64 %285, 0
  br i1 %286, label %221, label %287
287:
  %288 = sub nsw i64 %281, %262
  br label %289
289:
  %290 = phi i64 [ %285, %287 ], [ %292, %219 ]
  %291 = phi i64 [ %150, %287 ], [ %293, %219 ]
  %292 = add nsw i64 %290, -1
  %293 = add i64 %291, 1
  %294 = shl i64 %291, 3
  %295 = add i64 %294, %131
  %296 = inttoptr i64 %295 to ptr
  %297 = load i64, ptr %296, align 8
  %298 = shl i64 %297, 3
  %299 = add i64 %298, %130
  %300 = inttoptr i64 %299 to ptr
  %301 = load i64, ptr %300, align 8
  %302 = icmp eq i64 %301, %297
  br i1 %302, label %187, label %219
303:
  %304 = load i64, ptr %129, align 8
  %305 = add i64 %2, 144
  %306 = inttoptr i64 %305 to ptr
  %307 = load i64, ptr %306, align 8
  %308 = load i64, ptr %53, align 8
  %309 = icmp slt i64 %308, 1
  br i1 %309, label %442, label %432
310:
  call fastcc void @1(ptr %9, i64 %2, i64 %34, i64 0, i64 0)
  br label %454
311:
  %312 = phi i64 [ %430, %428 ], [ 0, %445 ]
  %313 = phi i64 [ %429, %428 ], [ 0, %445 ]
  %314 = load i64, ptr %53, align 8
  %315 = load i64, ptr %447, align 8
  %316 = shl i64 %312, 3
  %317 = add i64 %315, %316
  %318 = inttoptr i64 %317 to ptr
  %319 = load i64, ptr %318, align 8
  %320 = load i64, ptr %449, align 8
  %321 = add i64 %320, %316
  %322 = inttoptr i64 %321 to ptr
  %323 = load i64, ptr %322, align 8
  %324 = icmp slt i64 %319, %323
  br i1 %324, label %325, label %337
325:
  store i8 0, ptr %4, align 1
  call fastcc void @3(ptr %4, i64 %2, i64 %312, i64 %319)
  %326 = load i8, ptr %4, align 1
  %327 = icmp eq i8 %326, 0
  br i1 %327, label %337, label %328
328:
  %329 = add nsw i64 %323, -1
  br label %330
330:
  %331 = phi i64 [ %334, %333 ], [ %319, %328 ]
  %332 = icmp eq i64 %331, %329
  br i1 %332, label %337, label %333
333:
  %334 = add nsw i64 %331, 1
  store i8 0, ptr %5, align 1
  call fastcc void @3(ptr %5, i64 %2, i64 %312, i64 %334)
  %335 = load i8, ptr %5, align 1
  %336 = icmp eq i8 %335, 0
  br i1 %336, label %337, label %330
337:
  %338 = phi i64 [ %319, %325 ], [ %319, %311 ], [ %323, %330 ], [ %334, %333 ]
  %339 = add nsw i64 %338, 1
  store i64 %339, ptr %318, align 8
  %340 = load i64, ptr %449, align 8
  %341 = add i64 %340, %316
  %342 = inttoptr i64 %341 to ptr
  %343 = load i64, ptr %342, align 8
  %344 = icmp slt i64 %338, %343
  br i1 %344, label %345, label %395
345:
  %346 = load i64, ptr %451, align 8
  %347 = shl nsw i64 %314, 3
  %348 = mul nsw i64 %347, %312
  %349 = add nsw i64 %346, %348
  %350 = load i64, ptr %60, align 8
  %351 = add nsw i64 %350, %348
  %352 = add nsw i64 %349, %347
  %353 = icmp slt i64 %314, 1
  br i1 %353, label %354, label %357
354:
  %355 = add nsw i64 %351, %347
  %356 = add nuw nsw i64 %312, 1
  br label %397
357:
  %358 = phi i64 [ %359, %357 ], [ 0, %345 ]
  %359 = add nuw nsw i64 %358, 1
  %360 = shl i64 %358, 3
  %361 = add i64 %360, %349
  %362 = inttoptr i64 %361 to ptr
  %363 = load i64, ptr %362, align 8
  %364 = add i64 %360, %352
  %365 = inttoptr i64 %364 to ptr
  store i64 %363, ptr %365, align 8
  %366 = icmp eq i64 %314, %359
  br i1 %366, label %367, label %357
367:
  %368 = add nsw i64 %351, %347
  br label %369
369:
  %370 = phi i64 [ %371, %369 ], [ 0, %367 ]
  %371 = add nuw nsw i64 %370, 1
  %372 = shl i64 %370, 3
  %373 = add i64 %372, %351
  %374 = inttoptr i64 %373 to ptr
  %375 = load i64, ptr %374, align 8
  %376 = add i64 %372, %368
  %377 = inttoptr i64 %376 to ptr
  store i64 %375, ptr %377, align 8
  %378 = icmp eq i64 %314, %371
  br i1 %378, label %379, label %369
379:
  %380 = load i64, ptr %129, align 8
  %381 = load i64, ptr %306, align 8
  %382 = add nuw nsw i64 %312, 1
  %383 = mul nuw nsw i64 %347, %382
  %384 = add nsw i64 %381, %383
  br label %385
385:
  %386 = phi i64 [ %387, %385 ], [ 0, %379 ]
  %387 = add nuw nsw i64 %386, 1
  %388 = shl i64 %386, 3
  %389 = add i64 %388, %380
  %390 = inttoptr i64 %389 to ptr
  %391 = load i64, ptr %390, align 8
  %392 = add i64 %384, %388
  %393 = inttoptr i64 %392 to ptr
  store i64 %391, ptr %393, align 8
  %394 = icmp eq i64 %314, %387
  br i1 %394, label %397, label %385
395:
  %396 = add nsw i64 %312, -1
  br label %428
397:
  %398 = phi i64 [ %356, %354 ], [ %382, %385 ]
  %399 = phi i64 [ %355, %354 ], [ %368, %385 ]
  %400 = shl i64 %338, 3
  %401 = add i64 %351, %400
  %402 = inttoptr i64 %401 to ptr
  %403 = load i64, ptr %402, align 8
  %404 = load i64, ptr %453, align 8
  %405 = add i64 %404, %316
  %406 = inttoptr i64 %405 to ptr
  store i64 %403, ptr %406, align 8
  %407 = shl i64 %403, 3
  %408 = add i64 %407, %349
  %409 = inttoptr i64 %408 to ptr
  %410 = load i64, ptr %409, align 8
  %411 = xor i64 %410, -7046029254386353131
  %412 = lshr i64 %411, 32
  %413 = xor i64 %412, %411
  %414 = mul i64 %413, -2960836687051489901
  %415 = lshr i64 %414, 32
  %416 = xor i64 %415, %414
  %417 = mul i64 %416, -2960836687051489901
  %418 = lshr i64 %417, 32
  %419 = xor i64 %418, %417
  %420 = add i64 %407, %352
  %421 = inttoptr i64 %420 to ptr
  store i64 %419, ptr %421, align 8
  store i64 0, ptr %6, align 8
  call fastcc void @0(ptr %6, i64 %2, i64 %352, i64 %399)
  %422 = load i64, ptr %6, align 8
  call fastcc void @4(ptr %7, i64 %2, i64 %34, i64 %352, i64 %399, i64 %422)
  store i8 0, ptr %10, align 1
  call fastcc void @2(ptr %10, i64 %2, i64 %398)
  %423 = load i8, ptr %10, align 1
  %424 = icmp eq i8 %423, 0
  br i1 %424, label %425, label %428
425:
  store i64 0, ptr %11, align 8
  call fastcc void @1(ptr %11, i64 %2, i64 %34, i64 %398, i64 %313)
  %426 = load i64, ptr %11, align 8
  %427 = add nsw i64 %313, 1
  br label %428
428:
  %429 = phi i64 [ %313, %395 ], [ %427, %425 ], [ %313, %397 ]
  %430 = phi i64 [ %396, %395 ], [ %426, %425 ], [ %398, %397 ]
  %431 = icmp sgt i64 %430, -1
  br i1 %431, label %311, label %454
432:
  %433 = phi i64 [ %434, %432 ], [ 0, %303 ]
  %434 = add nuw nsw i64 %433, 1
  %435 = shl i64 %433, 3
  %436 = add i64 %435, %304
  %437 = inttoptr i64 %436 to ptr
  %438 = load i64, ptr %437, align 8
  %439 = add i64 %435, %307
  %440 = inttoptr i64 %439 to ptr
  store i64 %438, ptr %440, align 8
  %441 = icmp eq i64 %308, %434
  br i1 %441, label %442, label %432
442:
  store i8 0, ptr %8, align 1
  call fastcc void @2(ptr %8, i64 %2, i64 0)
  %443 = load i8, ptr %8, align 1
  %444 = icmp eq i8 %443, 0
  br i1 %444, label %310, label %445
445:
  %446 = add i64 %2, 176
  %447 = inttoptr i64 %446 to ptr
  %448 = add i64 %2, 168
  %449 = inttoptr i64 %448 to ptr
  %450 = add i64 %2, 128
  %451 = inttoptr i64 %450 to ptr
  %452 = add i64 %2, 152
  %453 = inttoptr i64 %452 to ptr
  br label %311
454:
  %455 = add i64 %2, 120
  %456 = inttoptr i64 %455 to ptr
  %457 = load i64, ptr %456, align 8
  %458 = shl nsw i64 %54, 3
  %459 = add nsw i64 %457, %458
  %460 = add i64 %2, 80
  %461 = inttoptr i64 %460 to ptr
  %462 = load i64, ptr %461, align 8
  %463 = icmp slt i64 %54, 1
  br i1 %463, label %549, label %539
464:
  %465 = load i64, ptr %60, align 8
  %466 = load i64, ptr %36, align 8
  %467 = icmp slt i64 %466, 1
  br i1 %467, label %518, label %468
468:
  %469 = add i64 %2, 64
  %470 = inttoptr i64 %469 to ptr
  %471 = add i64 %2, 80
  %472 = inttoptr i64 %471 to ptr
  br label %476
473:
  %474 = phi i64 [ %477, %476 ], [ %507, %490 ]
  %475 = icmp eq i64 %479, %466
  br i1 %475, label %509, label %476
476:
  %477 = phi i64 [ 0, %468 ], [ %474, %473 ]
  %478 = phi i64 [ 0, %468 ], [ %479, %473 ]
  %479 = add nuw nsw i64 %478, 1
  %480 = shl i64 %478, 3
  %481 = load i64, ptr %470, align 8
  %482 = add i64 %481, %480
  %483 = inttoptr i64 %482 to ptr
  %484 = load i64, ptr %483, align 8
  %485 = add i64 %482, 8
  %486 = inttoptr i64 %485 to ptr
  %487 = load i64, ptr %486, align 8
  %488 = sub i64 %487, %484
  %489 = icmp slt i64 %488, 1
  br i1 %489, label %473, label %490
490:
  %491 = phi i64 [ %507, %490 ], [ %477, %476 ]
  %492 = phi i64 [ %494, %490 ], [ %488, %476 ]
  %493 = phi i64 [ %495, %490 ], [ %484, %476 ]
  %494 = add nsw i64 %492, -1
  %495 = add i64 %493, 1
  %496 = load i64, ptr %472, align 8
  %497 = shl i64 %493, 3
  %498 = add i64 %497, %465
  %499 = inttoptr i64 %498 to ptr
  %500 = load i64, ptr %499, align 8
  %501 = sub nsw i64 %493, %484
  %502 = shl i64 %500, 3
  %503 = add i64 %502, %496
  %504 = inttoptr i64 %503 to ptr
  store i64 %501, ptr %504, align 8
  %505 = load i64, ptr %499, align 8
  %506 = xor i64 %505, %493
  %507 = or i64 %506, %491
  %508 = icmp samesign ugt i64 %492, 1
  br i1 %508, label %490, label %473
509:
  %510 = icmp eq i64 %474, 0
  br i1 %510, label %518, label %511
511:
  %512 = add i64 %2, 32
  %513 = inttoptr i64 %512 to ptr
  %514 = load i64, ptr %513, align 8
  %515 = load i64, ptr %472, align 8
  %516 = inttoptr i64 %514 to ptr
  %517 = tail call i64 %516(i64 %34, i64 %515, i64 %18)
  br label %518
518:
  %519 = phi i64 [ %18, %511 ], [ %34, %509 ], [ %34, %464 ]
  %520 = icmp slt i64 %15, 1
  br i1 %520, label %566, label %521
521:
  %522 = phi i64 [ %523, %521 ], [ 0, %518 ]
  %523 = add nuw nsw i64 %522, 1
  %524 = shl i64 %522, 3
  %525 = add i64 %524, %519
  %526 = inttoptr i64 %525 to ptr
  %527 = load i64, ptr %526, align 8
  %528 = add i64 %524, %1
  %529 = inttoptr i64 %528 to ptr
  store i64 %527, ptr %529, align 8
  %530 = icmp eq i64 %15, %523
  br i1 %530, label %566, label %521
531:
  %532 = phi i64 [ %533, %531 ], [ 0, %61 ]
  %533 = add nuw nsw i64 %532, 1
  %534 = load i64, ptr %60, align 8
  %535 = shl i64 %532, 3
  %536 = add i64 %534, %535
  %537 = inttoptr i64 %536 to ptr
  store i64 %532, ptr %537, align 8
  %538 = icmp eq i64 %533, %54
  br i1 %538, label %63, label %531
539:
  %540 = phi i64 [ %541, %539 ], [ 0, %454 ]
  %541 = add nuw nsw i64 %540, 1
  %542 = shl i64 %540, 3
  %543 = add i64 %459, %542
  %544 = inttoptr i64 %543 to ptr
  %545 = load i64, ptr %544, align 8
  %546 = add i64 %542, %462
  %547 = inttoptr i64 %546 to ptr
  store i64 %545, ptr %547, align 8
  %548 = icmp eq i64 %54, %541
  br i1 %548, label %549, label %539
549:
  %550 = add i64 %2, 112
  %551 = inttoptr i64 %550 to ptr
  %552 = load i64, ptr %551, align 8
  %553 = shl nsw i64 %15, 3
  %554 = add nsw i64 %552, %553
  %555 = icmp slt i64 %15, 1
  br i1 %555, label %566, label %556
556:
  %557 = phi i64 [ %558, %556 ], [ 0, %549 ]
  %558 = add nuw nsw i64 %557, 1
  %559 = shl i64 %557, 3
  %560 = add i64 %554, %559
  %561 = inttoptr i64 %560 to ptr
  %562 = load i64, ptr %561, align 8
  %563 = add i64 %559, %1
  %564 = inttoptr i64 %563 to ptr
  store i64 %562, ptr %564, align 8
  %565 = icmp eq i64 %15, %558
  br i1 %565, label %566, label %556
566:
  ret i64 0
}
declare i64 @llvm.smax.i64(i64, i64)
declare i64 @llvm.smin.i64(i64, i64)
