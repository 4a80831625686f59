; made from 007bfe79919d7e4ce2ac0b8198188883e8b281d48a029990109a39110818a565
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.14; python tests/generate_kernels.py writes it again
define internal fastcc void @sort_cells_0(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = add i64 %1, 8
  %6 = inttoptr i64 %5 to ptr
  %7 = load i64, ptr %6, align 8
  %8 = icmp slt i64 %7, 1
  br i1 %8, label %66, label %9
9:
  %10 = add i64 %1, 72
  %11 = inttoptr i64 %10 to ptr
  %12 = add i64 %3, -8
  br label %68
13:
  %14 = phi i64 [ %69, %41 ], [ %64, %62 ]
  %15 = icmp eq i64 %71, %7
  br i1 %15, label %66, label %68
16:
  %17 = phi i64 [ %18, %28 ], [ %85, %83 ]
  %18 = add nsw i64 %17, -1
  %19 = shl i64 %18, 3
  %20 = add i64 %19, %3
  %21 = inttoptr i64 %20 to ptr
  %22 = load i64, ptr %21, align 8
  %23 = shl i64 %22, 3
  %24 = add i64 %23, %2
  %25 = inttoptr i64 %24 to ptr
  %26 = load i64, ptr %25, align 8
  %27 = icmp ugt i64 %26, %95
  br i1 %27, label %28, label %33
28:
  %29 = shl i64 %17, 3
  %30 = add i64 %29, %3
  %31 = inttoptr i64 %30 to ptr
  store i64 %22, ptr %31, align 8
  %32 = icmp sgt i64 %18, %76
  br i1 %32, label %16, label %33
33:
  %34 = phi i64 [ %76, %28 ], [ %17, %16 ]
  %35 = shl i64 %34, 3
  %36 = add i64 %35, %3
  %37 = inttoptr i64 %36 to ptr
  br label %38
38:
  %39 = phi ptr [ %37, %33 ], [ %90, %83 ]
  store i64 %91, ptr %39, align 8
  %40 = icmp sgt i64 %84, 1
  br i1 %40, label %83, label %41
41:
  %42 = sub i64 %79, %76
  %43 = icmp slt i64 %42, 1
  br i1 %43, label %13, label %97
44:
  %45 = shl i64 %100, 3
  %46 = add i64 %45, %3
  %47 = inttoptr i64 %46 to ptr
  %48 = load i64, ptr %47, align 8
  %49 = shl i64 %48, 3
  %50 = add i64 %49, %2
  %51 = inttoptr i64 %50 to ptr
  %52 = load i64, ptr %51, align 8
  %53 = add i64 %12, %45
  %54 = inttoptr i64 %53 to ptr
  %55 = load i64, ptr %54, align 8
  %56 = shl i64 %55, 3
  %57 = add i64 %56, %2
  %58 = inttoptr i64 %57 to ptr
  %59 = load i64, ptr %58, align 8
  %60 = icmp ne i64 %52, %59
  %61 = zext i1 %60 to i64
  br label %62
62:
  %63 = phi i64 [ 1, %97 ], [ %61, %44 ]
  %64 = add nsw i64 %63, %98
  %65 = icmp samesign ugt i64 %99, 1
  br i1 %65, label %97, label %13
66:
  %67 = phi i64 [ 0, %4 ], [ %14, %13 ]
  store i64 %67, ptr %0, align 8
  ret void
68:
  %69 = phi i64 [ 0, %9 ], [ %14, %13 ]
  %70 = phi i64 [ 0, %9 ], [ %71, %13 ]
  %71 = add nuw nsw i64 %70, 1
  %72 = shl i64 %70, 3
  %73 = load i64, ptr %11, align 8
  %74 = add i64 %73, %72
  %75 = inttoptr i64 %74 to ptr
  %76 = load i64, ptr %75, align 8
  %77 = add i64 %74, 8
  %78 = inttoptr i64 %77 to ptr
  %79 = load i64, ptr %78, align 8
  %80 = add nsw i64 %76, 1
  %81 = sub i64 %79, %80
  %82 = icmp slt i64 %81, 1
  br i1 %82, label %41, label %83
83:
  %84 = phi i64 [ %86, %38 ], [ %81, %68 ]
  %85 = phi i64 [ %87, %38 ], [ %80, %68 ]
  %86 = add nsw i64 %84, -1
  %87 = add i64 %85, 1
  %88 = shl i64 %85, 3
  %89 = add i64 %88, %3
  %90 = inttoptr i64 %89 to ptr
  %91 = load i64, ptr %90, align 8
  %92 = shl i64 %91, 3
  %93 = add i64 %92, %2
  %94 = inttoptr i64 %93 to ptr
  %95 = load i64, ptr %94, align 8
  %96 = icmp sgt i64 %85, %76
  br i1 %96, label %16, label %38
97:
  %98 = phi i64 [ %64, %62 ], [ %69, %41 ]
  %99 = phi i64 [ %101, %62 ], [ %42, %41 ]
  %100 = phi i64 [ %102, %62 ], [ %76, %41 ]
  %101 = add nsw i64 %99, -1
  %102 = add i64 %100, 1
  %103 = icmp eq i64 %100, %76
  br i1 %103, label %62, label %44
}
define internal fastcc void @visit_leaf_1(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4) nounwind {
  %6 = alloca i64, align 8
  %7 = alloca i64, align 8
  %8 = inttoptr i64 %1 to ptr
  %9 = load i64, ptr %8, align 8
  %10 = add i64 %1, 104
  %11 = inttoptr i64 %10 to ptr
  %12 = load i64, ptr %11, align 8
  %13 = add i64 %1, 120
  %14 = inttoptr i64 %13 to ptr
  %15 = load i64, ptr %14, align 8
  %16 = add i64 %1, 144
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
  %28 = add i64 %1, 88
  %29 = inttoptr i64 %28 to ptr
  br label %66
30:
  %31 = add i64 %1, 72
  %32 = inttoptr i64 %31 to ptr
  %33 = add i64 %1, 88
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
  %79 = add i64 %1, 128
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
  call fastcc void @join_orbits_3(ptr %6, i64 %1, i64 %3, i64 0)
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
  call fastcc void @join_orbits_3(ptr %7, i64 %1, i64 %3, i64 1)
  %177 = load i64, ptr %7, align 8
  br label %216
178:
  %179 = icmp ult i64 %171, %174
  br i1 %179, label %180, label %218
180:
  %181 = load i64, ptr %20, align 8
  %182 = load i64, ptr %8, align 8
  %183 = load i64, ptr %67, align 8
  %184 = add i64 %1, 128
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
define internal fastcc void @choose_cell_2(ptr noalias nonnull writeonly %0, i64 %1, i64 %2) nounwind {
  %4 = add i64 %1, 16
  %5 = inttoptr i64 %4 to ptr
  %6 = load i64, ptr %5, align 8
  %7 = add i64 %1, 144
  %8 = inttoptr i64 %7 to ptr
  %9 = load i64, ptr %8, align 8
  %10 = shl i64 %2, 3
  %11 = mul i64 %10, %6
  %12 = add nsw i64 %11, %9
  %13 = add i64 %1, 112
  %14 = inttoptr i64 %13 to ptr
  %15 = load i64, ptr %14, align 8
  %16 = add i64 %1, 8
  %17 = inttoptr i64 %16 to ptr
  %18 = load i64, ptr %17, align 8
  %19 = icmp slt i64 %18, 1
  br i1 %19, label %89, label %20
20:
  %21 = add nsw i64 %6, 1
  %22 = add i64 %1, 72
  %23 = inttoptr i64 %22 to ptr
  %24 = add i64 %1, 136
  %25 = inttoptr i64 %24 to ptr
  %26 = add i64 %1, 168
  %27 = inttoptr i64 %26 to ptr
  %28 = add i64 %1, 184
  %29 = inttoptr i64 %28 to ptr
  %30 = add i64 %1, 176
  %31 = inttoptr i64 %30 to ptr
  br label %91
32:
  %33 = phi i64 [ %92, %91 ], [ %84, %83 ]
  %34 = icmp eq i64 %94, %18
  br i1 %34, label %86, label %91
35:
  %36 = phi i64 [ %105, %83 ], [ %99, %91 ]
  %37 = phi i64 [ %84, %83 ], [ %92, %91 ]
  %38 = load i64, ptr %5, align 8
  %39 = load i64, ptr %25, align 8
  %40 = shl nsw i64 %38, 3
  %41 = mul nsw i64 %40, %2
  %42 = add nsw i64 %41, %39
  %43 = load i64, ptr %8, align 8
  %44 = add nsw i64 %43, %41
  %45 = shl i64 %36, 3
  %46 = add i64 %44, %45
  %47 = inttoptr i64 %46 to ptr
  %48 = load i64, ptr %47, align 8
  %49 = shl i64 %48, 3
  %50 = add i64 %49, %42
  %51 = inttoptr i64 %50 to ptr
  %52 = load i64, ptr %51, align 8
  %53 = add nsw i64 %36, 1
  %54 = icmp slt i64 %53, %102
  br i1 %54, label %55, label %104
55:
  %56 = phi i64 [ %67, %66 ], [ %53, %35 ]
  %57 = shl i64 %56, 3
  %58 = add i64 %57, %44
  %59 = inttoptr i64 %58 to ptr
  %60 = load i64, ptr %59, align 8
  %61 = shl i64 %60, 3
  %62 = add i64 %61, %42
  %63 = inttoptr i64 %62 to ptr
  %64 = load i64, ptr %63, align 8
  %65 = icmp eq i64 %64, %52
  br i1 %65, label %66, label %104
66:
  %67 = add i64 %56, 1
  %68 = icmp eq i64 %67, %102
  br i1 %68, label %104, label %55
69:
  br i1 %131, label %83, label %70
70:
  %71 = sub nsw i64 %105, %36
  %72 = icmp slt i64 %71, %37
  br i1 %72, label %73, label %83
73:
  %74 = load i64, ptr %27, align 8
  %75 = add i64 %74, %10
  %76 = inttoptr i64 %75 to ptr
  store i64 %36, ptr %76, align 8
  %77 = load i64, ptr %29, align 8
  %78 = add i64 %77, %10
  %79 = inttoptr i64 %78 to ptr
  store i64 %36, ptr %79, align 8
  %80 = load i64, ptr %31, align 8
  %81 = add i64 %80, %10
  %82 = inttoptr i64 %81 to ptr
  store i64 %105, ptr %82, align 8
  br label %83
83:
  %84 = phi i64 [ %37, %69 ], [ %71, %73 ], [ %37, %70 ], [ %37, %104 ]
  %85 = icmp slt i64 %105, %102
  br i1 %85, label %35, label %32
86:
  %87 = icmp sle i64 %33, %6
  %88 = zext i1 %87 to i8
  br label %89
89:
  %90 = phi i8 [ 0, %3 ], [ %88, %86 ]
  store i8 %90, ptr %0, align 1
  ret void
91:
  %92 = phi i64 [ %21, %20 ], [ %33, %32 ]
  %93 = phi i64 [ 0, %20 ], [ %94, %32 ]
  %94 = add nuw nsw i64 %93, 1
  %95 = shl i64 %93, 3
  %96 = load i64, ptr %23, align 8
  %97 = add i64 %96, %95
  %98 = inttoptr i64 %97 to ptr
  %99 = load i64, ptr %98, align 8
  %100 = add i64 %97, 8
  %101 = inttoptr i64 %100 to ptr
  %102 = load i64, ptr %101, align 8
  %103 = icmp slt i64 %99, %102
  br i1 %103, label %35, label %32
104:
  %105 = phi i64 [ %53, %35 ], [ %102, %66 ], [ %56, %55 ]
  %106 = sub i64 %105, %53
  %107 = icmp slt i64 %106, 1
  br i1 %107, label %83, label %108
108:
  %109 = add i64 %45, %12
  %110 = inttoptr i64 %109 to ptr
  %111 = load i64, ptr %110, align 8
  %112 = shl i64 %111, 3
  %113 = add i64 %112, %15
  %114 = inttoptr i64 %113 to ptr
  %115 = load i64, ptr %114, align 8
  br label %116
116:
  %117 = phi i1 [ true, %108 ], [ %131, %116 ]
  %118 = phi i64 [ %106, %108 ], [ %120, %116 ]
  %119 = phi i64 [ %53, %108 ], [ %121, %116 ]
  %120 = add nsw i64 %118, -1
  %121 = add i64 %119, 1
  %122 = shl i64 %119, 3
  %123 = add i64 %122, %12
  %124 = inttoptr i64 %123 to ptr
  %125 = load i64, ptr %124, align 8
  %126 = shl i64 %125, 3
  %127 = add i64 %126, %15
  %128 = inttoptr i64 %127 to ptr
  %129 = load i64, ptr %128, align 8
  %130 = icmp eq i64 %129, %115
  %131 = and i1 %117, %130
  %132 = icmp samesign ugt i64 %118, 1
  br i1 %132, label %116, label %69
}
define internal fastcc void @join_orbits_3(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = add i64 %1, 16
  %6 = inttoptr i64 %5 to ptr
  %7 = load i64, ptr %6, align 8
  %8 = add i64 %1, 88
  %9 = inttoptr i64 %8 to ptr
  %10 = load i64, ptr %9, align 8
  %11 = add i64 %1, 96
  %12 = inttoptr i64 %11 to ptr
  %13 = load i64, ptr %12, align 8
  %14 = add i64 %1, 128
  %15 = inttoptr i64 %14 to ptr
  %16 = load i64, ptr %15, align 8
  %17 = shl nsw i64 %7, 3
  %18 = mul nuw nsw i64 %17, %3
  %19 = add nsw i64 %16, %18
  %20 = add i64 %1, 8
  %21 = inttoptr i64 %20 to ptr
  %22 = load i64, ptr %21, align 8
  %23 = icmp slt i64 %22, 1
  br i1 %23, label %29, label %24
24:
  %25 = add i64 %1, 72
  %26 = inttoptr i64 %25 to ptr
  br label %118
27:
  %28 = icmp eq i64 %120, %22
  br i1 %28, label %29, label %118
29:
  %30 = add i64 %1, 152
  %31 = inttoptr i64 %30 to ptr
  %32 = icmp slt i64 %7, 1
  %33 = add i64 %1, 184
  %34 = inttoptr i64 %33 to ptr
  %35 = add i64 %1, 144
  %36 = inttoptr i64 %35 to ptr
  %37 = add i64 %1, 168
  %38 = inttoptr i64 %37 to ptr
  %39 = add i64 %1, 160
  %40 = inttoptr i64 %39 to ptr
  br label %41
41:
  %42 = phi i64 [ %162, %104 ], [ 0, %29 ]
  %43 = icmp eq i64 %42, %2
  br i1 %43, label %116, label %161
44:
  %45 = phi i64 [ %167, %166 ], [ %49, %44 ]
  %46 = shl i64 %45, 3
  %47 = add i64 %46, %165
  %48 = inttoptr i64 %47 to ptr
  %49 = load i64, ptr %48, align 8
  %50 = icmp eq i64 %49, %45
  br i1 %50, label %168, label %44
51:
  %52 = load i64, ptr %31, align 8
  br label %53
53:
  %54 = phi i64 [ %52, %51 ], [ %163, %161 ]
  %55 = load i64, ptr %34, align 8
  %56 = shl i64 %42, 3
  %57 = add i64 %55, %56
  %58 = inttoptr i64 %57 to ptr
  %59 = load i64, ptr %58, align 8
  %60 = add nsw i64 %59, -1
  %61 = load i64, ptr %6, align 8
  %62 = load i64, ptr %36, align 8
  %63 = shl nsw i64 %61, 3
  %64 = mul nsw i64 %63, %42
  %65 = add nsw i64 %64, %62
  %66 = add nsw i64 %54, %64
  %67 = shl i64 %60, 3
  %68 = add i64 %65, %67
  %69 = inttoptr i64 %68 to ptr
  %70 = load i64, ptr %69, align 8
  br label %71
71:
  %72 = phi i64 [ %70, %53 ], [ %76, %71 ]
  %73 = shl i64 %72, 3
  %74 = add i64 %73, %66
  %75 = inttoptr i64 %74 to ptr
  %76 = load i64, ptr %75, align 8
  %77 = icmp eq i64 %76, %72
  br i1 %77, label %94, label %71
78:
  %79 = add i64 %82, 1
  %80 = icmp eq i64 %79, %60
  br i1 %80, label %104, label %81
81:
  %82 = phi i64 [ %79, %78 ], [ %98, %94 ]
  %83 = shl i64 %82, 3
  %84 = add i64 %83, %65
  %85 = inttoptr i64 %84 to ptr
  %86 = load i64, ptr %85, align 8
  br label %87
87:
  %88 = phi i64 [ %86, %81 ], [ %92, %87 ]
  %89 = shl i64 %88, 3
  %90 = add i64 %89, %66
  %91 = inttoptr i64 %90 to ptr
  %92 = load i64, ptr %91, align 8
  %93 = icmp eq i64 %92, %88
  br i1 %93, label %100, label %87
94:
  %95 = load i64, ptr %38, align 8
  %96 = add i64 %95, %56
  %97 = inttoptr i64 %96 to ptr
  %98 = load i64, ptr %97, align 8
  %99 = icmp slt i64 %98, %60
  br i1 %99, label %81, label %104
100:
  %101 = icmp eq i64 %88, %72
  br i1 %101, label %102, label %78
102:
  %103 = phi i64 [ %117, %116 ], [ %115, %114 ], [ %42, %100 ]
  store i64 %103, ptr %0, align 8
  ret void
104:
  %105 = load i64, ptr %40, align 8
  %106 = add i64 %105, %56
  %107 = inttoptr i64 %106 to ptr
  %108 = load i64, ptr %107, align 8
  %109 = shl i64 %108, 3
  %110 = add i64 %109, %10
  %111 = inttoptr i64 %110 to ptr
  %112 = load i64, ptr %111, align 8
  %113 = icmp eq i64 %112, %108
  br i1 %113, label %41, label %114
114:
  %115 = add nsw i64 %2, -1
  br label %102
116:
  %117 = add nsw i64 %2, -1
  br label %102
118:
  %119 = phi i64 [ 0, %24 ], [ %120, %27 ]
  %120 = add nuw nsw i64 %119, 1
  %121 = shl i64 %119, 3
  %122 = load i64, ptr %26, align 8
  %123 = add i64 %122, %121
  %124 = inttoptr i64 %123 to ptr
  %125 = load i64, ptr %124, align 8
  %126 = add i64 %123, 8
  %127 = inttoptr i64 %126 to ptr
  %128 = load i64, ptr %127, align 8
  %129 = sub i64 %128, %125
  %130 = tail call i64 @llvm.smax.i64(i64 %129, i64 0)
  %131 = icmp slt i64 %129, 1
  br i1 %131, label %27, label %132
132:
  %133 = phi i64 [ %135, %132 ], [ %130, %118 ]
  %134 = phi i64 [ %136, %132 ], [ %125, %118 ]
  %135 = add nsw i64 %133, -1
  %136 = add i64 %134, 1
  %137 = shl i64 %134, 3
  %138 = add i64 %19, %137
  %139 = inttoptr i64 %138 to ptr
  %140 = load i64, ptr %139, align 8
  %141 = add nsw i64 %140, %125
  %142 = shl i64 %141, 3
  %143 = add i64 %142, %13
  %144 = inttoptr i64 %143 to ptr
  store i64 %134, ptr %144, align 8
  %145 = icmp samesign ugt i64 %133, 1
  br i1 %145, label %132, label %146
146:
  %147 = phi i64 [ %149, %146 ], [ %130, %132 ]
  %148 = phi i64 [ %150, %146 ], [ %125, %132 ]
  %149 = add nsw i64 %147, -1
  %150 = add i64 %148, 1
  %151 = shl i64 %148, 3
  %152 = add i64 %151, %10
  %153 = inttoptr i64 %152 to ptr
  %154 = load i64, ptr %153, align 8
  %155 = add nsw i64 %154, %125
  %156 = shl i64 %155, 3
  %157 = add i64 %156, %13
  %158 = inttoptr i64 %157 to ptr
  %159 = load i64, ptr %158, align 8
  store i64 %159, ptr %153, align 8
  %160 = icmp samesign ugt i64 %147, 1
  br i1 %160, label %146, label %27
161:
  %162 = add nuw i64 %42, 1
  %163 = load i64, ptr %31, align 8
  %164 = mul nsw i64 %42, %17
  %165 = add nsw i64 %163, %164
  br i1 %32, label %53, label %166
166:
  %167 = phi i64 [ %181, %180 ], [ 0, %161 ]
  br label %44
168:
  %169 = shl i64 %167, 3
  %170 = add i64 %169, %10
  %171 = inttoptr i64 %170 to ptr
  %172 = load i64, ptr %171, align 8
  br label %173
173:
  %174 = phi i64 [ %172, %168 ], [ %178, %173 ]
  %175 = shl i64 %174, 3
  %176 = add i64 %175, %165
  %177 = inttoptr i64 %176 to ptr
  %178 = load i64, ptr %177, align 8
  %179 = icmp eq i64 %178, %174
  br i1 %179, label %180, label %173
180:
  %181 = add nuw nsw i64 %167, 1
  %182 = tail call i64 @llvm.smax.i64(i64 %45, i64 %174)
  %183 = tail call i64 @llvm.smin.i64(i64 %45, i64 %174)
  %184 = shl i64 %182, 3
  %185 = add i64 %184, %165
  %186 = inttoptr i64 %185 to ptr
  store i64 %183, ptr %186, align 8
  %187 = icmp eq i64 %7, %181
  br i1 %187, label %51, label %166
}
define noundef i64 @canonical(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  %5 = alloca i64, align 8
  %6 = alloca i8, align 1
  %7 = alloca i64, align 8
  %8 = alloca i8, align 1
  %9 = alloca i64, align 8
  %10 = alloca i64, align 8
  %11 = alloca i64, align 8
  %12 = alloca i64, align 8
  store i64 0, ptr %12, align 8
  %13 = inttoptr i64 %2 to ptr
  %14 = load i64, ptr %13, align 8
  %15 = add i64 %2, 104
  %16 = inttoptr i64 %15 to ptr
  %17 = load i64, ptr %16, align 8
  %18 = add i64 %2, 56
  %19 = inttoptr i64 %18 to ptr
  %20 = load i64, ptr %19, align 8
  %21 = icmp eq i64 %20, 0
  br i1 %21, label %32, label %22
22:
  %23 = add i64 %2, 192
  %24 = inttoptr i64 %23 to ptr
  %25 = load i64, ptr %24, align 8
  %26 = add i64 %2, 64
  %27 = inttoptr i64 %26 to ptr
  %28 = load i64, ptr %27, align 8
  %29 = inttoptr i64 %20 to ptr
  %30 = tail call i64 %29(i64 %0, i64 %25, i64 %28)
  %31 = load i64, ptr %24, align 8
  br label %32
32:
  %33 = phi i64 [ %31, %22 ], [ %0, %3 ]
  %34 = add i64 %2, 8
  %35 = inttoptr i64 %34 to ptr
  %36 = load i64, ptr %35, align 8
  %37 = icmp eq i64 %36, 0
  br i1 %37, label %38, label %50
38:
  %39 = icmp slt i64 %14, 1
  br i1 %39, label %815, label %40
40:
  %41 = phi i64 [ %42, %40 ], [ 0, %38 ]
  %42 = add nuw nsw i64 %41, 1
  %43 = shl i64 %41, 3
  %44 = add i64 %43, %33
  %45 = inttoptr i64 %44 to ptr
  %46 = load i64, ptr %45, align 8
  %47 = add i64 %43, %1
  %48 = inttoptr i64 %47 to ptr
  store i64 %46, ptr %48, align 8
  %49 = icmp eq i64 %14, %42
  br i1 %49, label %815, label %40
50:
  %51 = add i64 %2, 16
  %52 = inttoptr i64 %51 to ptr
  %53 = load i64, ptr %52, align 8
  %54 = add i64 %2, 40
  %55 = inttoptr i64 %54 to ptr
  %56 = load i64, ptr %55, align 8
  %57 = icmp eq i64 %56, 0
  br i1 %57, label %73, label %58
58:
  %59 = icmp slt i64 %53, 1
  %60 = add i64 %2, 144
  %61 = inttoptr i64 %60 to ptr
  br i1 %59, label %64, label %705
62:
  %63 = load i64, ptr %55, align 8
  br label %64
64:
  %65 = phi i64 [ %63, %62 ], [ %56, %58 ]
  %66 = add i64 %2, 136
  %67 = inttoptr i64 %66 to ptr
  %68 = load i64, ptr %67, align 8
  %69 = inttoptr i64 %65 to ptr
  %70 = tail call i64 %69(i64 %33, i64 %68)
  %71 = load i64, ptr %67, align 8
  %72 = load i64, ptr %61, align 8
  store i64 0, ptr %12, align 8
  call fastcc void @sort_cells_0(ptr %12, i64 %2, i64 %71, i64 %72)
  br label %629
73:
  %74 = add i64 %2, 48
  %75 = inttoptr i64 %74 to ptr
  %76 = load i64, ptr %75, align 8
  %77 = icmp eq i64 %76, 0
  %78 = add i64 %2, 136
  %79 = inttoptr i64 %78 to ptr
  %80 = load i64, ptr %79, align 8
  br i1 %77, label %81, label %154
81:
  %82 = tail call i64 @llvm.smax.i64(i64 %36, i64 0)
  %83 = icmp eq i64 %82, 0
  br i1 %83, label %91, label %84
84:
  %85 = add i64 %2, 72
  %86 = inttoptr i64 %85 to ptr
  br label %123
87:
  %88 = icmp eq i64 %36, %125
  br i1 %88, label %89, label %123
89:
  %90 = load i64, ptr %52, align 8
  br label %91
91:
  %92 = phi i64 [ %90, %89 ], [ %53, %81 ]
  %93 = add i64 %2, 80
  %94 = inttoptr i64 %93 to ptr
  %95 = load i64, ptr %94, align 8
  %96 = add i64 %2, 24
  %97 = inttoptr i64 %96 to ptr
  %98 = load i64, ptr %97, align 8
  %99 = inttoptr i64 %98 to ptr
  %100 = tail call i64 %99(i64 %33, i64 %80, i64 %95)
  %101 = icmp slt i64 %92, 1
  br i1 %101, label %713, label %102
102:
  %103 = phi i64 [ %104, %102 ], [ 0, %91 ]
  %104 = add nuw nsw i64 %103, 1
  %105 = shl i64 %103, 3
  %106 = add i64 %105, %80
  %107 = inttoptr i64 %106 to ptr
  %108 = load i64, ptr %107, align 8
  %109 = mul i64 %108, -7046029254386353131
  %110 = add i64 %105, %95
  %111 = inttoptr i64 %110 to ptr
  %112 = load i64, ptr %111, align 8
  %113 = add i64 %109, %112
  %114 = lshr i64 %113, 32
  %115 = xor i64 %114, %113
  %116 = mul i64 %115, -2960836687051489901
  %117 = lshr i64 %116, 32
  %118 = xor i64 %117, %116
  %119 = mul i64 %118, -2960836687051489901
  %120 = lshr i64 %119, 32
  %121 = xor i64 %120, %119
  store i64 %121, ptr %107, align 8
  store i64 0, ptr %111, align 8
  %122 = icmp eq i64 %92, %104
  br i1 %122, label %713, label %102
123:
  %124 = phi i64 [ 0, %84 ], [ %125, %87 ]
  %125 = add nuw nsw i64 %124, 1
  %126 = lshr i64 %125, 32
  %127 = xor i64 %126, %125
  %128 = mul i64 %127, -2960836687051489901
  %129 = lshr i64 %128, 32
  %130 = xor i64 %129, %128
  %131 = mul i64 %130, -2960836687051489901
  %132 = lshr i64 %131, 32
  %133 = xor i64 %132, %131
  %134 = load i64, ptr %86, align 8
  %135 = shl i64 %124, 3
  %136 = add i64 %134, %135
  %137 = inttoptr i64 %136 to ptr
  %138 = load i64, ptr %137, align 8
  %139 = shl i64 %125, 3
  %140 = add i64 %139, %134
  %141 = inttoptr i64 %140 to ptr
  %142 = load i64, ptr %141, align 8
  %143 = sub i64 %142, %138
  %144 = icmp slt i64 %143, 1
  br i1 %144, label %87, label %145
145:
  %146 = phi i64 [ %148, %145 ], [ %143, %123 ]
  %147 = phi i64 [ %149, %145 ], [ %138, %123 ]
  %148 = add nsw i64 %146, -1
  %149 = add i64 %147, 1
  %150 = shl i64 %147, 3
  %151 = add i64 %150, %80
  %152 = inttoptr i64 %151 to ptr
  store i64 %133, ptr %152, align 8
  %153 = icmp samesign ugt i64 %146, 1
  br i1 %153, label %145, label %87
154:
  %155 = add i64 %2, 88
  %156 = inttoptr i64 %155 to ptr
  %157 = load i64, ptr %156, align 8
  %158 = inttoptr i64 %76 to ptr
  %159 = tail call i64 %158(i64 %33, i64 %80, i64 %157, i64 %17)
  %160 = icmp slt i64 %159, 0
  br i1 %160, label %161, label %678
161:
  %162 = load i64, ptr %52, align 8
  %163 = load i64, ptr %79, align 8
  %164 = add i64 %2, 144
  %165 = inttoptr i64 %164 to ptr
  %166 = load i64, ptr %165, align 8
  %167 = icmp slt i64 %162, 1
  br i1 %167, label %173, label %168
168:
  %169 = phi i64 [ %720, %717 ], [ %166, %161 ]
  %170 = phi ptr [ %719, %717 ], [ %165, %161 ]
  %171 = phi i64 [ %714, %717 ], [ %162, %161 ]
  %172 = phi i64 [ %716, %717 ], [ %163, %161 ]
  br label %221
173:
  %174 = phi i64 [ %166, %161 ], [ %169, %221 ]
  %175 = phi ptr [ %165, %161 ], [ %170, %221 ]
  %176 = phi i64 [ %163, %161 ], [ %172, %221 ]
  store i64 0, ptr %11, align 8
  call fastcc void @sort_cells_0(ptr %11, i64 %2, i64 %176, i64 %174)
  %177 = load i64, ptr %11, align 8
  %178 = load i64, ptr %75, align 8
  %179 = icmp eq i64 %178, 0
  br i1 %179, label %180, label %228
180:
  %181 = load i64, ptr %52, align 8
  %182 = add i64 %2, 80
  %183 = inttoptr i64 %182 to ptr
  %184 = add i64 %2, 24
  %185 = inttoptr i64 %184 to ptr
  br label %186
186:
  %187 = phi i64 [ %177, %180 ], [ %218, %217 ]
  %188 = icmp slt i64 %187, %181
  br i1 %188, label %189, label %220
189:
  %190 = load i64, ptr %52, align 8
  %191 = load i64, ptr %183, align 8
  %192 = load i64, ptr %185, align 8
  %193 = inttoptr i64 %192 to ptr
  %194 = tail call i64 %193(i64 %33, i64 %176, i64 %191)
  %195 = icmp slt i64 %190, 1
  br i1 %195, label %217, label %196
196:
  %197 = phi i64 [ %198, %196 ], [ 0, %189 ]
  %198 = add nuw nsw i64 %197, 1
  %199 = shl i64 %197, 3
  %200 = add i64 %199, %176
  %201 = inttoptr i64 %200 to ptr
  %202 = load i64, ptr %201, align 8
  %203 = mul i64 %202, -7046029254386353131
  %204 = add i64 %199, %191
  %205 = inttoptr i64 %204 to ptr
  %206 = load i64, ptr %205, align 8
  %207 = add i64 %203, %206
  %208 = lshr i64 %207, 32
  %209 = xor i64 %208, %207
  %210 = mul i64 %209, -2960836687051489901
  %211 = lshr i64 %210, 32
  %212 = xor i64 %211, %210
  %213 = mul i64 %212, -2960836687051489901
  %214 = lshr i64 %213, 32
  %215 = xor i64 %214, %213
  store i64 %215, ptr %201, align 8
  store i64 0, ptr %205, align 8
  %216 = icmp eq i64 %190, %198
  br i1 %216, label %217, label %196
217:
  store i64 0, ptr %10, align 8
  call fastcc void @sort_cells_0(ptr %10, i64 %2, i64 %176, i64 %174)
  %218 = load i64, ptr %10, align 8
  %219 = icmp sgt i64 %218, %187
  br i1 %219, label %186, label %220
220:
  br label %228
221:
  %222 = phi i64 [ %223, %221 ], [ 0, %168 ]
  %223 = add nuw nsw i64 %222, 1
  %224 = shl i64 %222, 3
  %225 = add i64 %224, %169
  %226 = inttoptr i64 %225 to ptr
  store i64 %222, ptr %226, align 8
  %227 = icmp eq i64 %171, %223
  br i1 %227, label %173, label %221
228:
  %229 = phi i64 [ %187, %220 ], [ %177, %173 ]
  %230 = icmp slt i64 %229, %53
  br i1 %230, label %231, label %629
231:
  store i8 0, ptr %8, align 1
  store i64 0, ptr %9, align 8
  %232 = add i64 %2, 112
  %233 = inttoptr i64 %232 to ptr
  %234 = load i64, ptr %233, align 8
  %235 = load i64, ptr %175, align 8
  %236 = load i64, ptr %35, align 8
  %237 = icmp slt i64 %236, 1
  br i1 %237, label %394, label %238
238:
  %239 = add i64 %2, 72
  %240 = inttoptr i64 %239 to ptr
  %241 = add i64 %2, 88
  %242 = inttoptr i64 %241 to ptr
  br label %320
243:
  %244 = icmp eq i64 %322, %236
  br i1 %244, label %245, label %320
245:
  %246 = load i64, ptr %35, align 8
  %247 = icmp slt i64 %246, 1
  br i1 %247, label %394, label %248
248:
  %249 = add i64 %2, 32
  %250 = inttoptr i64 %249 to ptr
  br label %348
251:
  %252 = icmp eq i64 %350, %246
  br i1 %252, label %394, label %348
253:
  %254 = icmp slt i64 %361, %358
  br i1 %254, label %255, label %251
255:
  %256 = phi i64 [ %361, %253 ], [ %355, %348 ]
  %257 = load i64, ptr %79, align 8
  %258 = load i64, ptr %175, align 8
  %259 = shl i64 %256, 3
  %260 = add i64 %258, %259
  %261 = inttoptr i64 %260 to ptr
  %262 = load i64, ptr %261, align 8
  %263 = shl i64 %262, 3
  %264 = add i64 %263, %257
  %265 = inttoptr i64 %264 to ptr
  %266 = load i64, ptr %265, align 8
  %267 = add nsw i64 %256, 1
  %268 = tail call i64 @llvm.smax.i64(i64 %358, i64 %267)
  %269 = add nsw i64 %268, -1
  br label %270
270:
  %271 = phi i64 [ %256, %255 ], [ %274, %273 ]
  %272 = icmp eq i64 %271, %269
  br i1 %272, label %360, label %273
273:
  %274 = add nsw i64 %271, 1
  %275 = shl i64 %274, 3
  %276 = add i64 %275, %258
  %277 = inttoptr i64 %276 to ptr
  %278 = load i64, ptr %277, align 8
  %279 = shl i64 %278, 3
  %280 = add i64 %279, %257
  %281 = inttoptr i64 %280 to ptr
  %282 = load i64, ptr %281, align 8
  %283 = icmp eq i64 %282, %266
  br i1 %283, label %270, label %360
284:
  %285 = load i64, ptr %242, align 8
  %286 = add i64 %285, %389
  %287 = inttoptr i64 %286 to ptr
  store i64 %379, ptr %287, align 8
  %288 = sub nsw i64 %388, %355
  %289 = add i64 %285, %373
  %290 = inttoptr i64 %289 to ptr
  store i64 %288, ptr %290, align 8
  %291 = load i64, ptr %250, align 8
  %292 = load i64, ptr %16, align 8
  %293 = inttoptr i64 %291 to ptr
  %294 = tail call i64 %293(i64 %33, i64 %285, i64 %292)
  store i64 %288, ptr %287, align 8
  store i64 %379, ptr %290, align 8
  %295 = load i64, ptr %16, align 8
  %296 = load i64, ptr %13, align 8
  %297 = tail call i64 @llvm.smax.i64(i64 %296, i64 0)
  br label %298
298:
  %299 = phi i64 [ 0, %284 ], [ %304, %302 ]
  %300 = phi i64 [ %297, %284 ], [ %303, %302 ]
  %301 = icmp eq i64 %299, %297
  br i1 %301, label %315, label %302
302:
  %303 = add nsw i64 %300, -1
  %304 = add nuw i64 %299, 1
  %305 = shl i64 %299, 3
  %306 = add i64 %305, %33
  %307 = inttoptr i64 %306 to ptr
  %308 = load i64, ptr %307, align 8
  %309 = add i64 %305, %295
  %310 = inttoptr i64 %309 to ptr
  %311 = load i64, ptr %310, align 8
  %312 = icmp eq i64 %308, %311
  br i1 %312, label %298, label %313
313:
  %314 = icmp sgt i64 %300, 0
  br i1 %314, label %316, label %315
315:
  store i64 %388, ptr %375, align 8
  br label %318
316:
  %317 = icmp sgt i64 %381, 1
  br i1 %317, label %380, label %318
318:
  %319 = icmp sgt i64 %365, 1
  br i1 %319, label %364, label %253
320:
  %321 = phi i64 [ 0, %238 ], [ %322, %243 ]
  %322 = add nuw nsw i64 %321, 1
  %323 = shl i64 %321, 3
  %324 = load i64, ptr %240, align 8
  %325 = add i64 %324, %323
  %326 = inttoptr i64 %325 to ptr
  %327 = load i64, ptr %326, align 8
  %328 = add i64 %325, 8
  %329 = inttoptr i64 %328 to ptr
  %330 = load i64, ptr %329, align 8
  %331 = sub i64 %330, %327
  %332 = icmp slt i64 %331, 1
  br i1 %332, label %243, label %333
333:
  %334 = phi i64 [ %336, %333 ], [ %331, %320 ]
  %335 = phi i64 [ %337, %333 ], [ %327, %320 ]
  %336 = add nsw i64 %334, -1
  %337 = add i64 %335, 1
  %338 = load i64, ptr %242, align 8
  %339 = load i64, ptr %240, align 8
  %340 = add i64 %339, %323
  %341 = inttoptr i64 %340 to ptr
  %342 = load i64, ptr %341, align 8
  %343 = sub nsw i64 %335, %342
  %344 = shl i64 %335, 3
  %345 = add i64 %338, %344
  %346 = inttoptr i64 %345 to ptr
  store i64 %343, ptr %346, align 8
  %347 = icmp samesign ugt i64 %334, 1
  br i1 %347, label %333, label %243
348:
  %349 = phi i64 [ 0, %248 ], [ %350, %251 ]
  %350 = add nuw nsw i64 %349, 1
  %351 = shl i64 %349, 3
  %352 = load i64, ptr %240, align 8
  %353 = add i64 %352, %351
  %354 = inttoptr i64 %353 to ptr
  %355 = load i64, ptr %354, align 8
  %356 = add i64 %353, 8
  %357 = inttoptr i64 %356 to ptr
  %358 = load i64, ptr %357, align 8
  %359 = icmp slt i64 %355, %358
  br i1 %359, label %255, label %251
360:
  %361 = phi i64 [ %268, %270 ], [ %274, %273 ]
  %362 = sub i64 %361, %256
  %363 = icmp slt i64 %362, 1
  br i1 %363, label %253, label %364
364:
  %365 = phi i64 [ %367, %318 ], [ %362, %360 ]
  %366 = phi i64 [ %368, %318 ], [ %256, %360 ]
  %367 = add nsw i64 %365, -1
  %368 = add i64 %366, 1
  %369 = shl i64 %366, 3
  %370 = add i64 %369, %235
  %371 = inttoptr i64 %370 to ptr
  %372 = load i64, ptr %371, align 8
  %373 = shl i64 %372, 3
  %374 = add i64 %373, %234
  %375 = inttoptr i64 %374 to ptr
  store i64 %372, ptr %375, align 8
  %376 = sub i64 %366, %256
  %377 = icmp eq i64 %376, 0
  br i1 %377, label %318, label %378
378:
  %379 = sub nsw i64 %372, %355
  br label %380
380:
  %381 = phi i64 [ %376, %378 ], [ %383, %316 ]
  %382 = phi i64 [ %256, %378 ], [ %384, %316 ]
  %383 = add nsw i64 %381, -1
  %384 = add i64 %382, 1
  %385 = shl i64 %382, 3
  %386 = add i64 %385, %235
  %387 = inttoptr i64 %386 to ptr
  %388 = load i64, ptr %387, align 8
  %389 = shl i64 %388, 3
  %390 = add i64 %389, %234
  %391 = inttoptr i64 %390 to ptr
  %392 = load i64, ptr %391, align 8
  %393 = icmp eq i64 %392, %388
  br i1 %393, label %284, label %316
394:
  %395 = load i64, ptr %233, align 8
  %396 = add i64 %2, 152
  %397 = inttoptr i64 %396 to ptr
  %398 = load i64, ptr %397, align 8
  %399 = load i64, ptr %52, align 8
  %400 = icmp slt i64 %399, 1
  br i1 %400, label %603, label %593
401:
  call fastcc void @visit_leaf_1(ptr %7, i64 %2, i64 %33, i64 0, i64 0)
  br label %619
402:
  %403 = phi i64 [ 0, %606 ], [ %590, %589 ]
  %404 = phi i64 [ 0, %606 ], [ %591, %589 ]
  %405 = load i64, ptr %52, align 8
  %406 = load i64, ptr %608, align 8
  %407 = shl i64 %404, 3
  %408 = add i64 %406, %407
  %409 = inttoptr i64 %408 to ptr
  %410 = load i64, ptr %409, align 8
  %411 = load i64, ptr %610, align 8
  %412 = add i64 %411, %407
  %413 = inttoptr i64 %412 to ptr
  %414 = load i64, ptr %413, align 8
  %415 = icmp slt i64 %410, %414
  br i1 %415, label %416, label %463
416:
  %417 = load i64, ptr %175, align 8
  %418 = shl nsw i64 %405, 3
  %419 = mul nsw i64 %418, %404
  %420 = add nsw i64 %417, %419
  %421 = load i64, ptr %397, align 8
  %422 = add nsw i64 %421, %419
  %423 = load i64, ptr %612, align 8
  %424 = add i64 %423, %407
  %425 = inttoptr i64 %424 to ptr
  %426 = load i64, ptr %425, align 8
  %427 = icmp sgt i64 %410, %426
  br label %428
428:
  %429 = phi i64 [ %410, %416 ], [ %461, %460 ]
  %430 = shl i64 %429, 3
  %431 = add i64 %430, %420
  %432 = inttoptr i64 %431 to ptr
  %433 = load i64, ptr %432, align 8
  br label %434
434:
  %435 = phi i64 [ %433, %428 ], [ %439, %434 ]
  %436 = shl i64 %435, 3
  %437 = add i64 %436, %422
  %438 = inttoptr i64 %437 to ptr
  %439 = load i64, ptr %438, align 8
  %440 = icmp eq i64 %439, %435
  br i1 %440, label %457, label %434
441:
  %442 = add i64 %445, 1
  %443 = icmp eq i64 %442, %429
  br i1 %443, label %463, label %444
444:
  %445 = phi i64 [ %442, %441 ], [ %426, %457 ]
  %446 = shl i64 %445, 3
  %447 = add i64 %446, %420
  %448 = inttoptr i64 %447 to ptr
  %449 = load i64, ptr %448, align 8
  br label %450
450:
  %451 = phi i64 [ %449, %444 ], [ %455, %450 ]
  %452 = shl i64 %451, 3
  %453 = add i64 %452, %422
  %454 = inttoptr i64 %453 to ptr
  %455 = load i64, ptr %454, align 8
  %456 = icmp eq i64 %455, %451
  br i1 %456, label %458, label %450
457:
  br i1 %427, label %444, label %463
458:
  %459 = icmp eq i64 %451, %435
  br i1 %459, label %460, label %441
460:
  %461 = add i64 %429, 1
  %462 = icmp eq i64 %461, %414
  br i1 %462, label %463, label %428
463:
  %464 = phi i64 [ %429, %441 ], [ %410, %402 ], [ %414, %460 ], [ %410, %457 ]
  %465 = add nsw i64 %464, 1
  store i64 %465, ptr %409, align 8
  %466 = load i64, ptr %610, align 8
  %467 = add i64 %466, %407
  %468 = inttoptr i64 %467 to ptr
  %469 = load i64, ptr %468, align 8
  %470 = icmp slt i64 %464, %469
  br i1 %470, label %471, label %580
471:
  %472 = load i64, ptr %79, align 8
  %473 = shl nsw i64 %405, 3
  %474 = mul nsw i64 %473, %404
  %475 = add nsw i64 %472, %474
  %476 = load i64, ptr %175, align 8
  %477 = add nsw i64 %476, %474
  %478 = add nsw i64 %475, %473
  %479 = icmp slt i64 %405, 1
  br i1 %479, label %480, label %482
480:
  %481 = add nsw i64 %477, %473
  br label %520
482:
  %483 = phi i64 [ %484, %482 ], [ 0, %471 ]
  %484 = add nuw nsw i64 %483, 1
  %485 = shl i64 %483, 3
  %486 = add i64 %485, %475
  %487 = inttoptr i64 %486 to ptr
  %488 = load i64, ptr %487, align 8
  %489 = add i64 %485, %478
  %490 = inttoptr i64 %489 to ptr
  store i64 %488, ptr %490, align 8
  %491 = icmp eq i64 %405, %484
  br i1 %491, label %492, label %482
492:
  %493 = add nsw i64 %477, %473
  br label %494
494:
  %495 = phi i64 [ %496, %494 ], [ 0, %492 ]
  %496 = add nuw nsw i64 %495, 1
  %497 = shl i64 %495, 3
  %498 = add i64 %497, %477
  %499 = inttoptr i64 %498 to ptr
  %500 = load i64, ptr %499, align 8
  %501 = add i64 %497, %493
  %502 = inttoptr i64 %501 to ptr
  store i64 %500, ptr %502, align 8
  %503 = icmp eq i64 %405, %496
  br i1 %503, label %504, label %494
504:
  %505 = load i64, ptr %233, align 8
  %506 = load i64, ptr %397, align 8
  %507 = add nuw nsw i64 %404, 1
  %508 = mul nuw nsw i64 %473, %507
  %509 = add nsw i64 %506, %508
  br label %510
510:
  %511 = phi i64 [ %512, %510 ], [ 0, %504 ]
  %512 = add nuw nsw i64 %511, 1
  %513 = shl i64 %511, 3
  %514 = add i64 %513, %505
  %515 = inttoptr i64 %514 to ptr
  %516 = load i64, ptr %515, align 8
  %517 = add i64 %509, %513
  %518 = inttoptr i64 %517 to ptr
  store i64 %516, ptr %518, align 8
  %519 = icmp eq i64 %405, %512
  br i1 %519, label %520, label %510
520:
  %521 = phi i64 [ %481, %480 ], [ %493, %510 ]
  %522 = shl i64 %464, 3
  %523 = add i64 %477, %522
  %524 = inttoptr i64 %523 to ptr
  %525 = load i64, ptr %524, align 8
  %526 = load i64, ptr %614, align 8
  %527 = add i64 %526, %407
  %528 = inttoptr i64 %527 to ptr
  store i64 %525, ptr %528, align 8
  %529 = shl i64 %525, 3
  %530 = add i64 %529, %475
  %531 = inttoptr i64 %530 to ptr
  %532 = load i64, ptr %531, align 8
  %533 = xor i64 %532, -7046029254386353131
  %534 = lshr i64 %533, 32
  %535 = xor i64 %534, %533
  %536 = mul i64 %535, -2960836687051489901
  %537 = lshr i64 %536, 32
  %538 = xor i64 %537, %536
  %539 = mul i64 %538, -2960836687051489901
  %540 = lshr i64 %539, 32
  %541 = xor i64 %540, %539
  %542 = add i64 %529, %478
  %543 = inttoptr i64 %542 to ptr
  store i64 %541, ptr %543, align 8
  store i64 0, ptr %5, align 8
  call fastcc void @sort_cells_0(ptr %5, i64 %2, i64 %478, i64 %521)
  %544 = load i64, ptr %5, align 8
  %545 = load i64, ptr %52, align 8
  br label %546
546:
  %547 = phi i64 [ %544, %520 ], [ %578, %577 ]
  %548 = icmp slt i64 %547, %545
  br i1 %548, label %549, label %582
549:
  %550 = load i64, ptr %52, align 8
  %551 = load i64, ptr %616, align 8
  %552 = load i64, ptr %618, align 8
  %553 = inttoptr i64 %552 to ptr
  %554 = tail call i64 %553(i64 %33, i64 %478, i64 %551)
  %555 = icmp slt i64 %550, 1
  br i1 %555, label %577, label %556
556:
  %557 = phi i64 [ %558, %556 ], [ 0, %549 ]
  %558 = add nuw nsw i64 %557, 1
  %559 = shl i64 %557, 3
  %560 = add i64 %559, %478
  %561 = inttoptr i64 %560 to ptr
  %562 = load i64, ptr %561, align 8
  %563 = mul i64 %562, -7046029254386353131
  %564 = add i64 %559, %551
  %565 = inttoptr i64 %564 to ptr
  %566 = load i64, ptr %565, align 8
  %567 = add i64 %563, %566
  %568 = lshr i64 %567, 32
  %569 = xor i64 %568, %567
  %570 = mul i64 %569, -2960836687051489901
  %571 = lshr i64 %570, 32
  %572 = xor i64 %571, %570
  %573 = mul i64 %572, -2960836687051489901
  %574 = lshr i64 %573, 32
  %575 = xor i64 %574, %573
  store i64 %575, ptr %561, align 8
  store i64 0, ptr %565, align 8
  %576 = icmp eq i64 %550, %558
  br i1 %576, label %577, label %556
577:
  store i64 0, ptr %4, align 8
  call fastcc void @sort_cells_0(ptr %4, i64 %2, i64 %478, i64 %521)
  %578 = load i64, ptr %4, align 8
  %579 = icmp sgt i64 %578, %547
  br i1 %579, label %546, label %582
580:
  %581 = add nsw i64 %404, -1
  br label %589
582:
  %583 = add nuw nsw i64 %404, 1
  store i8 0, ptr %8, align 1
  call fastcc void @choose_cell_2(ptr %8, i64 %2, i64 %583)
  %584 = load i8, ptr %8, align 1
  %585 = icmp eq i8 %584, 0
  br i1 %585, label %586, label %589
586:
  store i64 0, ptr %9, align 8
  call fastcc void @visit_leaf_1(ptr %9, i64 %2, i64 %33, i64 %583, i64 %403)
  %587 = load i64, ptr %9, align 8
  %588 = add nsw i64 %403, 1
  br label %589
589:
  %590 = phi i64 [ %403, %580 ], [ %588, %586 ], [ %403, %582 ]
  %591 = phi i64 [ %581, %580 ], [ %587, %586 ], [ %583, %582 ]
  %592 = icmp sgt i64 %591, -1
  br i1 %592, label %402, label %619
593:
  %594 = phi i64 [ %595, %593 ], [ 0, %394 ]
  %595 = add nuw nsw i64 %594, 1
  %596 = shl i64 %594, 3
  %597 = add i64 %596, %395
  %598 = inttoptr i64 %597 to ptr
  %599 = load i64, ptr %598, align 8
  %600 = add i64 %596, %398
  %601 = inttoptr i64 %600 to ptr
  store i64 %599, ptr %601, align 8
  %602 = icmp eq i64 %399, %595
  br i1 %602, label %603, label %593
603:
  store i8 0, ptr %6, align 1
  call fastcc void @choose_cell_2(ptr %6, i64 %2, i64 0)
  %604 = load i8, ptr %6, align 1
  %605 = icmp eq i8 %604, 0
  br i1 %605, label %401, label %606
606:
  %607 = add i64 %2, 184
  %608 = inttoptr i64 %607 to ptr
  %609 = add i64 %2, 176
  %610 = inttoptr i64 %609 to ptr
  %611 = add i64 %2, 168
  %612 = inttoptr i64 %611 to ptr
  %613 = add i64 %2, 160
  %614 = inttoptr i64 %613 to ptr
  %615 = add i64 %2, 80
  %616 = inttoptr i64 %615 to ptr
  %617 = add i64 %2, 24
  %618 = inttoptr i64 %617 to ptr
  br label %402
619:
  %620 = add i64 %2, 128
  %621 = inttoptr i64 %620 to ptr
  %622 = load i64, ptr %621, align 8
  %623 = shl nsw i64 %53, 3
  %624 = add nsw i64 %622, %623
  %625 = add i64 %2, 88
  %626 = inttoptr i64 %625 to ptr
  %627 = load i64, ptr %626, align 8
  %628 = icmp slt i64 %53, 1
  br i1 %628, label %798, label %788
629:
  %630 = phi ptr [ %61, %64 ], [ %175, %228 ]
  %631 = load i64, ptr %630, align 8
  %632 = load i64, ptr %35, align 8
  %633 = icmp slt i64 %632, 1
  br i1 %633, label %690, label %634
634:
  %635 = add i64 %2, 72
  %636 = inttoptr i64 %635 to ptr
  %637 = add i64 %2, 88
  %638 = inttoptr i64 %637 to ptr
  br label %645
639:
  %640 = phi i64 [ %646, %645 ], [ %676, %659 ]
  %641 = icmp eq i64 %648, %632
  br i1 %641, label %642, label %645
642:
  %643 = icmp ne i64 %640, 0
  %644 = zext i1 %643 to i64
  br label %678
645:
  %646 = phi i64 [ 0, %634 ], [ %640, %639 ]
  %647 = phi i64 [ 0, %634 ], [ %648, %639 ]
  %648 = add nuw nsw i64 %647, 1
  %649 = shl i64 %647, 3
  %650 = load i64, ptr %636, align 8
  %651 = add i64 %650, %649
  %652 = inttoptr i64 %651 to ptr
  %653 = load i64, ptr %652, align 8
  %654 = add i64 %651, 8
  %655 = inttoptr i64 %654 to ptr
  %656 = load i64, ptr %655, align 8
  %657 = sub i64 %656, %653
  %658 = icmp slt i64 %657, 1
  br i1 %658, label %639, label %659
659:
  %660 = phi i64 [ %676, %659 ], [ %646, %645 ]
  %661 = phi i64 [ %663, %659 ], [ %657, %645 ]
  %662 = phi i64 [ %664, %659 ], [ %653, %645 ]
  %663 = add nsw i64 %661, -1
  %664 = add i64 %662, 1
  %665 = load i64, ptr %638, align 8
  %666 = shl i64 %662, 3
  %667 = add i64 %666, %631
  %668 = inttoptr i64 %667 to ptr
  %669 = load i64, ptr %668, align 8
  %670 = sub nsw i64 %662, %653
  %671 = shl i64 %669, 3
  %672 = add i64 %671, %665
  %673 = inttoptr i64 %672 to ptr
  store i64 %670, ptr %673, align 8
  %674 = load i64, ptr %668, align 8
  %675 = xor i64 %674, %662
  %676 = or i64 %675, %660
  %677 = icmp samesign ugt i64 %661, 1
  br i1 %677, label %659, label %639
678:
  %679 = phi i64 [ %644, %642 ], [ %159, %154 ], [ %748, %745 ]
  %680 = icmp eq i64 %679, 0
  br i1 %680, label %690, label %681
681:
  %682 = add i64 %2, 32
  %683 = inttoptr i64 %682 to ptr
  %684 = load i64, ptr %683, align 8
  %685 = add i64 %2, 88
  %686 = inttoptr i64 %685 to ptr
  %687 = load i64, ptr %686, align 8
  %688 = inttoptr i64 %684 to ptr
  %689 = tail call i64 %688(i64 %33, i64 %687, i64 %17)
  br label %690
690:
  %691 = phi i64 [ %17, %681 ], [ %33, %678 ], [ %33, %629 ], [ %33, %721 ]
  %692 = icmp ne i64 %691, %1
  %693 = icmp sgt i64 %14, 0
  %694 = select i1 %692, i1 %693, i1 false
  br i1 %694, label %695, label %815
695:
  %696 = phi i64 [ %697, %695 ], [ 0, %690 ]
  %697 = add nuw nsw i64 %696, 1
  %698 = shl i64 %696, 3
  %699 = add i64 %698, %691
  %700 = inttoptr i64 %699 to ptr
  %701 = load i64, ptr %700, align 8
  %702 = add i64 %698, %1
  %703 = inttoptr i64 %702 to ptr
  store i64 %701, ptr %703, align 8
  %704 = icmp eq i64 %14, %697
  br i1 %704, label %815, label %695
705:
  %706 = phi i64 [ %707, %705 ], [ 0, %58 ]
  %707 = add nuw nsw i64 %706, 1
  %708 = load i64, ptr %61, align 8
  %709 = shl i64 %706, 3
  %710 = add i64 %708, %709
  %711 = inttoptr i64 %710 to ptr
  store i64 %706, ptr %711, align 8
  %712 = icmp eq i64 %707, %53
  br i1 %712, label %62, label %705
713:
  %714 = load i64, ptr %52, align 8
  %715 = icmp sgt i64 %714, 12
  %716 = load i64, ptr %79, align 8
  br i1 %715, label %717, label %721
717:
  %718 = add i64 %2, 144
  %719 = inttoptr i64 %718 to ptr
  %720 = load i64, ptr %719, align 8
  br label %168
721:
  %722 = add i64 %2, 88
  %723 = inttoptr i64 %722 to ptr
  %724 = load i64, ptr %723, align 8
  %725 = load i64, ptr %35, align 8
  %726 = icmp slt i64 %725, 1
  br i1 %726, label %690, label %727
727:
  %728 = add i64 %2, 72
  %729 = inttoptr i64 %728 to ptr
  br label %749
730:
  %731 = phi i64 [ %751, %749 ], [ %743, %734 ]
  %732 = phi i64 [ %750, %749 ], [ %741, %734 ]
  %733 = icmp eq i64 %753, %725
  br i1 %733, label %745, label %749
734:
  %735 = add nsw i64 %769, -1
  %736 = add i64 %768, 1
  %737 = add i64 %770, %724
  %738 = inttoptr i64 %737 to ptr
  store i64 %786, ptr %738, align 8
  %739 = sub nsw i64 %768, %758
  %740 = xor i64 %786, %739
  %741 = or i64 %740, %766
  %742 = add i64 %739, %767
  %743 = sub i64 %742, %786
  %744 = icmp sgt i64 %769, 1
  br i1 %744, label %765, label %730
745:
  %746 = icmp eq i64 %731, 0
  %747 = icmp ne i64 %732, 0
  %748 = zext i1 %747 to i64
  br i1 %746, label %678, label %161
749:
  %750 = phi i64 [ 0, %727 ], [ %732, %730 ]
  %751 = phi i64 [ 0, %727 ], [ %731, %730 ]
  %752 = phi i64 [ 0, %727 ], [ %753, %730 ]
  %753 = add nuw nsw i64 %752, 1
  %754 = shl i64 %752, 3
  %755 = load i64, ptr %729, align 8
  %756 = add i64 %755, %754
  %757 = inttoptr i64 %756 to ptr
  %758 = load i64, ptr %757, align 8
  %759 = add i64 %756, 8
  %760 = inttoptr i64 %759 to ptr
  %761 = load i64, ptr %760, align 8
  %762 = sub i64 %761, %758
  %763 = tail call i64 @llvm.smax.i64(i64 %762, i64 0)
  %764 = icmp slt i64 %762, 1
  br i1 %764, label %730, label %765
765:
  %766 = phi i64 [ %741, %734 ], [ %750, %749 ]
  %767 = phi i64 [ %743, %734 ], [ %751, %749 ]
  %768 = phi i64 [ %736, %734 ], [ %758, %749 ]
  %769 = phi i64 [ %735, %734 ], [ %763, %749 ]
  %770 = shl i64 %768, 3
  %771 = add i64 %770, %716
  %772 = inttoptr i64 %771 to ptr
  %773 = load i64, ptr %772, align 8
  br label %774
774:
  %775 = phi i64 [ 0, %765 ], [ %786, %774 ]
  %776 = phi i64 [ %763, %765 ], [ %778, %774 ]
  %777 = phi i64 [ %758, %765 ], [ %779, %774 ]
  %778 = add nsw i64 %776, -1
  %779 = add i64 %777, 1
  %780 = shl i64 %777, 3
  %781 = add i64 %780, %716
  %782 = inttoptr i64 %781 to ptr
  %783 = load i64, ptr %782, align 8
  %784 = icmp ult i64 %783, %773
  %785 = zext i1 %784 to i64
  %786 = add nuw nsw i64 %775, %785
  %787 = icmp sgt i64 %776, 1
  br i1 %787, label %774, label %734
788:
  %789 = phi i64 [ %790, %788 ], [ 0, %619 ]
  %790 = add nuw nsw i64 %789, 1
  %791 = shl i64 %789, 3
  %792 = add i64 %624, %791
  %793 = inttoptr i64 %792 to ptr
  %794 = load i64, ptr %793, align 8
  %795 = add i64 %791, %627
  %796 = inttoptr i64 %795 to ptr
  store i64 %794, ptr %796, align 8
  %797 = icmp eq i64 %53, %790
  br i1 %797, label %798, label %788
798:
  %799 = add i64 %2, 120
  %800 = inttoptr i64 %799 to ptr
  %801 = load i64, ptr %800, align 8
  %802 = shl nsw i64 %14, 3
  %803 = add nsw i64 %801, %802
  %804 = icmp slt i64 %14, 1
  br i1 %804, label %815, label %805
805:
  %806 = phi i64 [ %807, %805 ], [ 0, %798 ]
  %807 = add nuw nsw i64 %806, 1
  %808 = shl i64 %806, 3
  %809 = add i64 %803, %808
  %810 = inttoptr i64 %809 to ptr
  %811 = load i64, ptr %810, align 8
  %812 = add i64 %808, %1
  %813 = inttoptr i64 %812 to ptr
  store i64 %811, ptr %813, align 8
  %814 = icmp eq i64 %14, %807
  br i1 %814, label %815, label %805
815:
  ret i64 0
}
declare i64 @llvm.smax.i64(i64, i64)
declare i64 @llvm.smin.i64(i64, i64)
